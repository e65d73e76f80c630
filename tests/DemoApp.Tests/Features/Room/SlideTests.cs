using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using Xunit;

namespace DemoApp.Tests.Features.Room;

public sealed class SlideTests
{
    [Fact]
    public void Rows_AreInTheOrderOfTheirActs() => Assert.Equal(Slide.All.OrderBy(slide => slide.Before), Slide.All);

    [Theory]
    [InlineData("timeout", "SyncTimeout", "HeartbeatInterval")]
    [InlineData("reconnect", "ConnectTimeout", "ReconnectRetryPolicy")]
    public void Code_OfASlideAboutOptions_IsTwoLinesOfThePageToTakeHome(string id, params string[] options)
    {
        var code = ExperimentSlide.Find(id)!.Code;

        Assert.Equal(options.Select(name => $"options.{name}"), code.Select(line => line.Text.Split(' ')[0]));
        Assert.Empty(code.Except(ShownCode.ReadRegion("options")));
    }

    [Fact]
    public void Code_OfEachExperiment_MarksALine() =>
        Assert.All(ExperimentSlide.InOrder, slide => Assert.Contains(slide.Code, line => line.IsNew));
}
