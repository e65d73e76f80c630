using System.Net;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Replicas;

/// <summary>Three replicas behind haproxy against one lab: any of them serves anyone, and one may go.</summary>
[StartsEarly]
public sealed class BehindAProxyTests(SharedLab shared) : IClassFixture<SharedLab>, IAsyncDisposable
{
    private static readonly string[] ReplicaSettings =
    [
        "--DataProtection:Key=a-key-of-at-least-thirty-two-characters", "--Hosting:Drain=00:00:06",
        "--ForwardedHeaders:KnownNetworks=127.0.0.1/32",
    ];

    private readonly List<DemoProgram> replicas = [];
    private Haproxy proxy = null!;

    public async ValueTask DisposeAsync()
    {
        await (proxy?.DisposeAsync() ?? ValueTask.CompletedTask);
        foreach (var replica in replicas)
        {
            await replica.DisposeAsync();
        }
    }

    [Fact]
    public async Task SignIn_AtOneReplica_IsOneAtAll_AndSoIsItsEnd()
    {
        await StartAsync(processes: 0);
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
        using var form = new FormUrlEncodedContent(new Dictionary<string, string> { ["passcode"] = DemoProgram.Passcode });
        using var answer = await http.PostAsync(new Uri(proxy.Retrying, "/admin/sign-in"), form, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        var cookie = answer.Headers.GetValues("Set-Cookie").First();
        // The proxy ends TLS, and says so.
        Assert.Contains("secure", cookie, StringComparison.OrdinalIgnoreCase);

        var session = cookie.Split(';')[0];
        foreach (var replica in replicas)
        {
            Assert.True(await IsPresenterAsync(replica));
        }

        // A copy of the cookie is worth nothing afterwards, whichever replica it is shown to.
        using var leave = new HttpRequestMessage(HttpMethod.Post, new Uri(proxy.Retrying, "/admin/sign-out")) { Headers = { { "Cookie", session } } };
        using var left = await http.SendAsync(leave, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Redirect, left.StatusCode);
        foreach (var replica in replicas)
        {
            await Until.SeenAsync("the sign-out", () => IsPresenterAsync(replica), presenter => !presenter);
        }
        await using var later = await StartReplicaAsync(DemoProgram.Host);
        await Until.SeenAsync("the sign-out from before its start", () => IsPresenterAsync(later), presenter => !presenter);

        async Task<bool> IsPresenterAsync(DemoProgram replica)
        {
            using var who = new HttpRequestMessage(HttpMethod.Get, new Uri(replica.Address, "/api/v1/me")) { Headers = { { "Cookie", session } } };
            using var said = await http.SendAsync(who, TestContext.Current.CancellationToken);
            return JsonNode.Parse(await said.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!["presenter"]!.GetValue<bool>();
        }
    }

    [Fact]
    [FullTier("It keeps several replicas under load, and a stall would fail a page.")]
    public async Task Replica_Killed_CostsNoPage_AndTheFeedGoesOnAtAnother()
    {
        await StartAsync(processes: 1);
        var hubs = await Task.WhenAll(replicas.Select(_ => HubSocket.OpenAsync(proxy.Retrying)));
        Assert.Equal(3, hubs.Select(hub => hub.Snapshot["epoch"]!.GetValue<string>()).Distinct().Count());

        await using (var load = new PageLoad(proxy.Retrying, 4, buys: false))
        {
            await Until.SeenAsync("pages", () => load.Answered, count => count > 100);
            await replicas[0].KillAsync();
            var ended = await Task.WhenAny(hubs.Select(hub => hub.EndedAsync()));
            await ended.WaitAsync(Until.Timeout, TestContext.Current.CancellationToken);
            using var again = await HubSocket.OpenAsync(proxy.Retrying);
            Assert.Equal(2, again.Snapshot["clusters"]!.AsArray().Count);
            var before = load.Answered;
            await Until.SeenAsync("more pages", () => load.Answered, count => count > before + 200);
            Assert.True(load.Failed.IsEmpty, string.Join('\n', load.Failed));
        }
        Array.ForEach(hubs, hub => hub.Dispose());
    }

    [Fact]
    public async Task Hub_NegotiatedAtOneReplica_IsOpenedAtAnyOther()
    {
        await StartAsync(processes: 0);
        using var answer = await replicas[0].Http.PostAsync(new Uri(replicas[0].Address, "/hubs/live/negotiate?negotiateVersion=1"), null, TestContext.Current.CancellationToken);
        var id = JsonNode.Parse(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!["connectionToken"]!.GetValue<string>();

        foreach (var replica in replicas)
        {
            using var hub = await HubSocket.OpenAsync(replica.Address, $"id={id}");
            Assert.Equal(2, hub.Snapshot["clusters"]!.AsArray().Count);
        }
    }

    [Fact]
    [FullTier("It drains several processes under load, in real time.")]
    public async Task Replicas_EndedOneAfterAnother_LoseNoRequest_AlsoNoneThatCannotBeAskedTwice()
    {
        await StartAsync(processes: 2);
        await using var load = new PageLoad(proxy.Strict, 4, buys: true);
        await Until.SeenAsync("pages", () => load.Answered, count => count > 100);
        // A new process compiles its code during its first write, which can time out on a busy machine.
        load.Failed.Clear();
        foreach (var replica in replicas.Take(2))
        {
            replica.Process.Signal(PosixSignal.SIGTERM);
            await Until.SeenAsync("503 of /readyz", () => replica.StatusAsync("/readyz"), status => status == 503);
            Assert.Equal(200, await replica.StatusAsync("/"));
            Assert.Equal(200, await replica.StatusAsync("/livez"));
            Assert.Equal(0, await replica.ExitAsync());
        }
        var before = load.Answered;
        await Until.SeenAsync("more pages", () => load.Answered, count => count > before + 100);

        Assert.True(load.Failed.IsEmpty, string.Join('\n', load.Failed));
    }

    [Fact]
    public async Task Console_OpenedThroughTheProxy_NegotiatesNothing_AndComesBackWhenItsReplicaIsGone()
    {
        await StartAsync(processes: 0);
        await using var browsers = await Browsers.StartAsync();
        var page = await browsers.OpenAsync("about:blank");
        var (sockets, negotiations) = (0, 0);
        page.WebSocket += (_, socket) => Interlocked.Add(ref sockets, socket.Url.Contains("/hubs/live", StringComparison.Ordinal) ? 1 : 0);
        page.Request += (_, request) => Interlocked.Add(ref negotiations, request.Url.Contains("negotiate", StringComparison.Ordinal) ? 1 : 0);

        await page.GotoAsync(new Uri(proxy.Retrying, "/admin#kubectl").ToString());
        await page.GetByText("demo-clusterb-0").First.WaitForAsync();
        Assert.Equal(1, sockets);
        for (var gone = 0; gone < 2; gone++)
        {
            await replicas[gone].InterruptAsync();
        }
        await replicas[2].DoAsync("""{"kind":"route","cluster":"demo-clusterb","service":"group"}""");
        await page.Locator(".route-service").GetByText("group").First.WaitForAsync();
        await replicas[2].DoAsync(Requests.Reset);

        Assert.Equal(0, negotiations);
    }

    /// <param name="processes">How many of the three replicas get a process of their own, for signals. They come first.</param>
    private async Task StartAsync(int processes)
    {
        for (var i = 0; i < 3; i++)
        {
            replicas.Add(await StartReplicaAsync(i < processes ? DemoProgram.Launch : DemoProgram.Host));
        }
        proxy = await Haproxy.StartAsync(replicas);
    }

    private Task<DemoProgram> StartReplicaAsync(DemoProgram.Starter start) =>
        start("1", [.. shared.Program.AsClusters(), .. ReplicaSettings]).WhenHealthyAsync();
}
