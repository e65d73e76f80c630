using DemoApp.EndToEnd.Pages;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

[Collection(typeof(SceneDefinition))]
public sealed class SceneFileTests(SceneFixture scenes)
{
    [Fact]
    public async Task Scenes_FitTheOpenApiDocument()
    {
        var outdated = await SceneApiCheck.FindOutdatedAsync(await scenes.GetLabAsync());

        var reasons = string.Join('\n', outdated.Values.SelectMany(violations => violations).Distinct().Order());
        Assert.True(outdated.Count == 0, $"{outdated.Count} scenes are older than the API. Run: {Scene.RecordCommand}\n{reasons}");
    }

    [Fact]
    public void EachScene_IsRecordedByOneWalk() =>
        Assert.Equal(Screens.SceneNames.Order(), ScreenWalk.ScenesByWalk.Values.SelectMany(names => names).Order());

    [Fact]
    public void Folder_HasOnlyTheFilesOfTheScreens_AndAtMostTwoMegabytes()
    {
        var files = new DirectoryInfo(Scene.Folder).GetFiles("*", SearchOption.AllDirectories);
        string[] needed = [.. Screens.SceneNames.Select(name => $"{name}.json.br"), .. Screens.All.Select(screen => $"{screen.Name}.yml")];

        Assert.Equal(needed.Order(), files.Select(file => Path.GetRelativePath(Scene.Folder, file.FullName)).Order());
        Assert.InRange(files.Sum(file => file.Length), 0, 2_000_000);
    }
}
