using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Checks where the stage puts what has no text, because <see cref="ScreenTests"/> notices only covered texts and controls.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class StageWindowTests(SceneFixture scenes)
{
    [Theory]
    [InlineData(1280, 720)]
    [InlineData(1366, 640)]
    [InlineData(1024, 768)]
    public async Task QrCode_DuringAnEmergencyStop_StaysBelowTheBanner(int width, int height)
    {
        await using var stage = await scenes.OpenAsync("stage/emergency-stop");

        await stage.ResizeAsync(new(width, height));

        var banner = await stage.Page.Locator(".stage-stop").BoundingBoxAsync();
        var code = await stage.Page.Locator("#invitation img").BoundingBoxAsync();
        Assert.InRange(code!.Y, banner!.Y + banner.Height, height);
    }

    [Theory]
    [InlineData(1024, 768)]
    [InlineData(1280, 720)]
    public async Task ReconnectSlide_OnASmallProjector_HasItsCodeAndItsDrawing_WithoutScrolling(int width, int height)
    {
        await using var stage = await scenes.OpenAsync("stage/talk-reconnect");

        await stage.ResizeAsync(new(width, height));

        var drawing = await stage.Page.Locator(".connections").BoundingBoxAsync();
        Assert.InRange(drawing!.Height, 0.3 * height, height);
        Assert.Equal(0, await stage.Page.Locator("#slide").EvaluateAsync<int>("slide => slide.scrollHeight - slide.clientHeight"));
    }
}
