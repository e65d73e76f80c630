using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Redis;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds;

public sealed class PendingRoutesTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Cluster = "demo-clusterb";

    [Fact]
    public async Task PendingRoute_OnceTheApiServerAnswers_IsStoredAndNoLongerPinned()
    {
        var states = program.Services.GetRequiredService<ObservedStates>();
        var site = program.Services.GetRequiredService<TestdbSites>().Find(Cluster)!;

        await program.Services.GetRequiredService<PendingRoutes>().SetAsync(Cluster, "group", TestContext.Current.CancellationToken);

        await Until.SeenAsync(
            "the pending route in its ConfigMap",
            () => (Stored: states.Current.Cluster(Cluster).Route, Used: site.Route.Service, Pinned: site.DesiredRoute.Pinned),
            route => route is { Stored: "group", Used: "group", Pinned: null });
    }
}
