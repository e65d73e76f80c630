using System.IO.Pipelines;
using System.Text;
using System.Threading.Channels;
using System.Web;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using DemoApp.Kubernetes.Watches;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

/// <summary>What a watch requests after its stream has ended. The test writes the stream, because a server ends it only after 20 s.</summary>
public sealed class WatchResumeTests : IAsyncLifetime
{
    private readonly TestClock clock = new();
    private readonly CancellationTokenSource stop = new();
    private readonly Channel<(string Request, PipeWriter Stream)> requests = Channel.CreateUnbounded<(string, PipeWriter)>();
    private volatile WatchStatus status = new();
    private ClusterApi api = null!;
    private Task running = null!;
    private PipeWriter stream = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(
            kubeconfig, "contexts: [{name: a, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: 'http://127.0.0.1:1'}}]", Ct);
        api = new(new("a", kubeconfig, "a", "redis", "a", "testdb") { CreateHandler = () => new Server(requests) }, clock);
        File.Delete(kubeconfig);
        running = new ResourceWatch<PartialObject>(api, ResourceQuery.Pods, clock, NullLogger.Instance, (_, next) => status = next)
            .RunAsync(stop.Token);
        Assert.Equal(["list", "watch from 1"], [await NextRequestAsync(), await NextRequestAsync()]);
        await Until.SeenAsync("a stream", () => status, seen => seen.IsStreaming);
        clock.Advance(TimeSpan.FromSeconds(5));
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await running;
        stop.Dispose();
        api.Dispose();
    }

    [Theory]
    [InlineData("""{"type":"ADDED","object":{"rows":[{"object":{"metadata":{"name":"a","resourceVersion":"7"}}}]}}""", "watch from 7")]
    [InlineData("""{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9"},"rows":[]}}""", "watch from 9")]
    [InlineData("""{"type":"ERROR","object":{"kind":"Status","metadata":{},"code":410}}""", "list")]
    [InlineData("""{"type":"ADD""", "list")]
    public async Task Stream_ThatEnds_IsResumedUnlessItBroke(string lastLine, string next)
    {
        await stream.WriteAsync(Encoding.UTF8.GetBytes($"{lastLine}\n"), Ct);
        await stream.CompleteAsync();

        await Until.TrueAsync("the next watch", () =>
        {
            clock.Advance(TimeSpan.FromMilliseconds(10));
            return requests.Reader.Count > 0;
        });
        Assert.Equal(next, await NextRequestAsync());
    }

    [Fact]
    public async Task SilentStream_IsReplacedAtOnce_WhenTheServerIsBack()
    {
        api.Client.Reconnect();

        Assert.Equal("list", await NextRequestAsync());
        Assert.Null(status.Error);
    }

    [Fact]
    public async Task SilentStream_TimesOut_AndIsStale()
    {
        clock.Advance(ApiReader.WatchTimeout);

        await Until.SeenAsync("an error", () => status, seen => seen.Error is not null);
        Assert.Equal(("the watch request timed out", true), (status.Error!.Message, status.IsStaleAt(clock.GetUtcNow())));
    }

    private async Task<string> NextRequestAsync()
    {
        await Until.TrueAsync("a request", () => requests.Reader.Count > 0);
        (var request, stream) = await requests.Reader.ReadAsync(Ct);
        return request;
    }

    private sealed class Server(ChannelWriter<(string, PipeWriter)> requests) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var pipe = new Pipe();
            if (HttpUtility.ParseQueryString(request.RequestUri!.Query)["resourceVersion"] is { } version)
            {
                await requests.WriteAsync(($"watch from {version}", pipe.Writer), cancellationToken);
                return new() { Content = new StreamContent(pipe.Reader.AsStream()) };
            }

            await requests.WriteAsync(("list", pipe.Writer), cancellationToken);
            return new() { Content = new StringContent("""{"metadata":{"resourceVersion":"1"},"rows":[]}""") };
        }
    }
}
