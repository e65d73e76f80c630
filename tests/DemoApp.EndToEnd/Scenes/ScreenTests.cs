using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Compares each screen's text with its file in tests/scenes, and checks its layout in each window size.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class ScreenTests(SceneFixture scenes)
{
    private const string AcceptCommand = "./test.sh --scenes accept";

    public static TheoryData<string> Names => [.. Screens.All.Select(screen => screen.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Screen_HasItsCommittedText_AndIsWhole(string name)
    {
        var screen = Screens.Find(name);
        await using var page = await scenes.OpenAsync(screen);
        var text = await ReadTextAsync(page, screen);
        var faults = await FindFaultsAsync(page, screen, screen.Page.Windows.Ci);

        Assert.Multiple(
            () => Assert.True(
                page.Unanswered.IsEmpty,
                $"The scene lacks {string.Join(", ", page.Unanswered)}. Run: {Scene.RecordCommand} {screen.Scene}"),
            () => AssertCommitted(name, text),
            () => Assert.True(faults.Count == 0, string.Join('\n', faults)),
            scenes.Browsers.AssertNoComplaints);
    }

    [Theory]
    [FullTier("It checks many more window sizes.")]
    [MemberData(nameof(Names))]
    public async Task Screen_InTheOtherWindows_IsWhole(string name)
    {
        var screen = Screens.Find(name);
        await using var page = await scenes.OpenAsync(screen);

        var faults = await FindFaultsAsync(page, screen, screen.Page.Windows.Full);

        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private async Task<string> ReadTextAsync(ScenePage page, Screen screen)
    {
        var text = await ScreenText.ReadAsync(page.Page);
        var repeatsHeader = screen.Page.Path == PageKind.Console.Path && screen.Name != ScreenText.ScreenWithHeader;
        return repeatsHeader ? ScreenText.ShortenHeader(text, await scenes.GetTextWithHeaderAsync()) : text;
    }

    private static void AssertCommitted(string name, string text)
    {
        var file = Path.Combine(Scene.Folder, $"{name}.yml");
        if (Environment.GetEnvironmentVariable("SCENES") == "accept")
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, text);
        }

        var (committed, shown) = (File.Exists(file) ? File.ReadAllText(file).Split('\n') : [], text.Split('\n'));
        var changes = committed.Except(shown).Select(line => $"- {line.Trim()}").Concat(shown.Except(committed).Select(line => $"+ {line.Trim()}"));
        Assert.True(
            committed.SequenceEqual(shown),
            $"{name} has another text or order. If that is right, run: {AcceptCommand}\n{string.Join('\n', changes.Take(20))}");
    }

    private async Task<List<string>> FindFaultsAsync(ScenePage page, Screen screen, Window[] windows)
    {
        List<string> faults = [];
        foreach (var window in windows)
        {
            await page.ResizeAsync(window);
            var found = await page.Page.FindFaultsAsync(window.MayScroll, opensFolds: true);
            faults.AddRange(found.Select(fault => $"{window}: {fault}"));
            if (found.Length > 0 || Repository.KeepsScreenshots)
            {
                await scenes.GetSheet($"{screen.Page.Name}-{window}").AddAsync(page.Page, screen.Name, hasFaults: found.Length > 0);
            }
        }
        return faults;
    }
}
