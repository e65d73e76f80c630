using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Shop;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

[CiTier]
public sealed class TestdbProberTests
{
    [Fact]
    public async Task FirstConnection_ToADatabaseThatRefusesAtFirst_IsTriedAgainUntilItServes()
    {
        using var server = new RedisServer();
        server.Stop();
        var options = new TestdbOptions { Deadline = TimeSpan.FromMinutes(1) };
        var access = new TestdbAccess($"127.0.0.1:{server.Port}", AccessFiles.None);
        var reported = new List<TestdbStatus>();
        var member = new RouteMember(
            new("site-a", TestdbRoute.Own, access.Endpoint), access, maxRejections: 1, new(options, TimeProvider.System), OnProbedAsync,
            options, TimeProvider.System, NullLoggerFactory.Instance);
        await using var connection = member.Connection;

        await member.Prober.PrepareAsync(Until.Timeout, TestContext.Current.CancellationToken);

        Assert.Equal((TestdbStatus.Refused, TestdbStatus.Serving), (reported[0], reported[^1]));
        Assert.NotNull(connection.Database);

        Task OnProbedAsync(RouteMember probed, CancellationToken ct)
        {
            reported.Add(probed.State.LastProbe.Status);
            if (reported.Count == 1)
            {
                server.Start();
            }
            return Task.CompletedTask;
        }
    }
}
