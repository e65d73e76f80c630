using DemoApp.Features.Live;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Events;

public sealed class ClusterValuesTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Theory]
    [InlineData(true, true, "yes")]
    [InlineData(true, false, "no")]
    [InlineData(false, true, "none")]
    public void Reach_SaysWhetherTheApiServerAnswers(bool hasKubernetes, bool isConnected, string value)
    {
        var cluster = program.Services.GetRequiredService<ClusterViews>().Current[0] with { Kubernetes = hasKubernetes, Connected = isConnected };

        Assert.Equal(value, ClusterValues.Of(cluster)[EventKind.Reach]);
    }
}
