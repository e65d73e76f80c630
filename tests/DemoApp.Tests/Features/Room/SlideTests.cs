using DemoApp.Features.Room;
using Xunit;

namespace DemoApp.Tests.Features.Room;

public sealed class SlideTests
{
    [Fact]
    public void Rows_AreInTheOrderOfTheirActs() => Assert.Equal(Slide.All.OrderBy(slide => slide.Before), Slide.All);

    [Fact]
    public void Code_OfEachExperiment_MarksALine() =>
        Assert.All(ExperimentSlide.InOrder, slide => Assert.Contains(slide.Code, line => line.IsNew));
}
