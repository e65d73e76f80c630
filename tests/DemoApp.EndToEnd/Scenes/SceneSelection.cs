using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>
/// Decides which scenes a run records, and where to. A recording has new times and ids, so <c>SCENES=record</c> replaces only the scenes
/// in <c>SCENE_NAMES</c>, or else the outdated ones. Any other run records all scenes, and leaves the committed ones alone.
/// </summary>
internal static class SceneSelection
{
    private static readonly bool ReplacesCommitted = Environment.GetEnvironmentVariable("SCENES") == "record";
    private static readonly Lazy<Task<string[]>> Selected = new(SelectAsync);

    public static string Folder { get; } = ReplacesCommitted ? Scene.Folder : Repository.Output("scenes");

    /// <summary>Returns those of a walk's scenes that this run records. If there are none, it skips the walk.</summary>
    public static async Task<HashSet<string>> SelectOrSkipAsync(string[] scenes)
    {
        HashSet<string> selected = [.. scenes.Intersect(await Selected.Value)];
        Assert.SkipWhen(selected.Count == 0, "No scene of this walk is to be recorded.");
        return selected;
    }

    private static async Task<string[]> SelectAsync()
    {
        var names = (Environment.GetEnvironmentVariable("SCENE_NAMES") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (!ReplacesCommitted || names is ["all"])
        {
            return [.. Screens.SceneNames];
        }
        if (names.Except(Screens.SceneNames).FirstOrDefault() is { } unknown)
        {
            Assert.Fail($"There is no scene '{unknown}'. Write all, or some of these: {string.Join(' ', Screens.SceneNames.Order())}");
        }
        if (names.Length > 0)
        {
            return names;
        }

        await using var program = await DemoProgram.StartAsync();
        return [.. (await SceneApiCheck.FindOutdatedAsync(program)).Keys];
    }
}
