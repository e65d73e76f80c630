using DemoApp.Features.Audience;
using DemoApp.Features.Stage;
using DemoApp.Kubernetes;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Stage;

[CiTier]
public sealed class RefreshFollowerTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Name = "demoapp-refresh";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("7", "2026-01-02T03:04:05Z", true)]
    [InlineData("often", "2026-01-02T03:04:05Z", false)]
    [InlineData("99999", "2026-01-02T03:04:05Z", false)]
    [InlineData("7", "yesterday", false)]
    [InlineData("7", "9999-12-31T12:00:00Z", false)]
    public async Task StoredChoice_IsRestored_UnlessSomebodyHasDamagedIt(string seconds, string at, bool isRestored)
    {
        var (records, configured) = (Get<ClusterRecords>(), Get<AudienceOptions>().Refresh);
        await records.PutAsync(Name, "refresh", [new("configured", $"{configured}"), new("seconds", seconds), new("at", at)], Ct);
        await Until.TrueAsync("the record", () => records.Find(Name)?.Data is { } data && (data["seconds"], data["at"]) == (seconds, at));
        var rate = ActivatorUtilities.CreateInstance<RefreshRate>(program.Services);
        using var follower = ActivatorUtilities.CreateInstance<RefreshFollower>(program.Services, rate);

        await follower.StartAsync(Ct);
        await follower.StopAsync(Ct);

        Assert.Equal(isRestored ? 7 : configured, rate.Seconds);
        Assert.Empty(program.Errors);
    }

    private T Get<T>() where T : notnull => program.Services.GetRequiredService<T>();
}
