using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using DemoApp.Kubernetes.Watches;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class ResourceWatchTests
{
    /// <summary>A proxy in front of an API server may serve lists but end every stream.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("""{"type":"ERROR","object":{"message":"too old resource version"}}""")]
    public async Task Watch_ThatEndsAtOnce_BacksOff(string stream) =>
        Assert.Equal([100, 200, 400, 800, 1600, 2000, 2000], await DelaysAsync(7, http => http.Response.WriteAsync(stream)));

    [Fact]
    public async Task Watch_ThatIsToldToRetryLater_WaitsThatLong() => Assert.Equal([2000], await DelaysAsync(1, http =>
    {
        (http.Response.StatusCode, http.Response.Headers.RetryAfter) = (503, "2");
        return Task.CompletedTask;
    }));

    private static async Task<IEnumerable<int>> DelaysAsync(int count, RequestDelegate onWatch)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        await using var server = builder.Build();
        server.Run(http => http.Request.Query.ContainsKey("watch")
            ? onWatch(http) : http.Response.WriteAsync("""{"kind":"Table","metadata":{"resourceVersion":"1"},"rows":[]}"""));
        await server.StartAsync(TestContext.Current.CancellationToken);
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(
            kubeconfig,
            $"contexts: [{{name: a, context: {{cluster: c}}}}]\nclusters: [{{name: c, cluster: {{server: '{server.Urls.Single()}'}}}}]",
            TestContext.Current.CancellationToken);
        using var api = new ClusterApi(new("a", kubeconfig, "a", "redis", "a", "testdb"), TimeProvider.System);
        File.Delete(kubeconfig);
        var clock = new RecordingClock(TimeSpan.FromSeconds(2));
        using var stop = new CancellationTokenSource(Until.Timeout);
        var status = new WatchStatus();
        var watch = new ResourceWatch<PartialObject>(api, ResourceQuery.Pods, clock, NullLogger.Instance, (_, next) => status = next);

        var running = watch.RunAsync(stop.Token);
        var delays = await clock.NextDelaysAsync(count);
        await stop.CancelAsync();
        await running;

        Assert.NotNull(status.SyncedAt);
        return delays;
    }
}
