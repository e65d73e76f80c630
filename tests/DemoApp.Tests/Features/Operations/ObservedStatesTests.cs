using DemoApp.Features.Operations.Model;
using DemoApp.Redis;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

[CiTier]
public sealed class ObservedStatesTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Cluster = "demo-clustera";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>A resumed story would take the default route for an undone failover, and drop the presenter's press.</summary>
    [Fact]
    public async Task Cluster_AfterAStart_IsSeenOnlyOnceItsShopUsesTheStoredRoute()
    {
        using var sites = ActivatorUtilities.CreateInstance<TestdbSites>(program.Services);
        var states = ActivatorUtilities.CreateInstance<ObservedStates>(program.Services, sites);
        await Until.TrueAsync("the cluster", () => states.Current.IsSeen(Cluster));

        sites.Home.Startup.ExpectRoute();
        Assert.False(states.Current.IsSeen(Cluster));

        await sites.StartAsync(Ct);
        sites.Home.DesiredRoute.TrySet("group");
        var seen = await Until.SeenAsync("the route", () => states.Current, state => state.IsSeen(Cluster));
        await sites.StopAsync(Ct);

        Assert.Equal("group", seen.Route(Cluster).Service);
    }
}
