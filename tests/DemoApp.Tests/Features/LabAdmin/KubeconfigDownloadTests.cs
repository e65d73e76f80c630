using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Kubernetes;
using DemoApp.Redis.Probing;
using DemoApp.Tests.Running;
using k8s;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.LabAdmin;

/// <summary>The kubeconfig's download, and the path /k8s that it leads to.</summary>
public sealed partial class KubeconfigDownloadTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Download = "/api/v1/lab/kubeconfig";
    private const string Pods = "/k8s/demo-clusterb/api/v1/namespaces/redis/pods";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Download_OverPlainHttp_ReachesTheApiServers_AndLeadsToNoLastingToken()
    {
        var download = await DownloadAsync(program);
        using var client = Connect(download);

        var secret = await Until.SeenAsync(
            "the other cluster's Secret", () => client.CoreV1.ListNamespacedSecretAsync("redis", cancellationToken: Ct),
            secrets => secrets.Items.Any(item => item.Metadata.Name == "remote-cluster-demo-clusterb"));

        var readable = download + string.Concat(secret.Items.SelectMany(item => item.Data.Values).Select(Encoding.UTF8.GetString));
        Assert.All(
            FindTokens(await File.ReadAllTextAsync(program.Kubeconfig, Ct)),
            lasting => Assert.DoesNotContain(lasting, readable, StringComparison.Ordinal), throwIfEmpty: true);
    }

    [Fact]
    public async Task Proxy_WithoutADownloadsToken_GivesNothing_AndBlocksNobody()
    {
        var lasting = FindTokens(await File.ReadAllTextAsync(program.Kubeconfig, Ct));
        string[] wrong = ["", RunningApplication.Passcode, .. lasting, .. Enumerable.Range(0, 40).Select(n => $"wrong-{n}")];
        foreach (var token in wrong)
        {
            Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(program, "/k8s/demo-clustera/version", token));
        }

        // The download needs the passcode, so it would fail if those had counted as guesses.
        var tokens = FindTokens(await DownloadAsync(program));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(program, Pods, tokens[0]));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(program, Pods, tokens[1]));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(program, "/k8s/demo-clusterc/version", tokens[0]));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(program, Download, tokens[0]));
    }

    [Fact]
    public async Task Watch_WithoutAnEvent_HasItsHeadersAtOnce()
    {
        var token = FindTokens(await DownloadAsync(program))[0];

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(program, $"{Pods}?watch=true&labelSelector=no=such", token));
    }

    [Fact]
    [CiTier]
    public async Task Watches_OpenedAtOnce_ShareAConnectionToTheApiServer()
    {
        var download = await DownloadAsync(program);
        using var api = Connect(download);
        using var client = program.Client();
        client.DefaultRequestHeaders.Authorization = new("Bearer", FindTokens(download)[0]);
        var watch = new Uri("/k8s/demo-clustera/api/v1/namespaces/redis/pods?watch=true", UriKind.Relative);
        var before = CountConnections();

        var watches = await Task.WhenAll(
            Enumerable.Range(0, 200).Select(_ => client.GetAsync(watch, HttpCompletionOption.ResponseHeadersRead, Ct)));

        Assert.All(watches, response => Assert.Equal(HttpStatusCode.OK, response.StatusCode));
        Assert.InRange(CountConnections(), 1, before + 20);
        Array.ForEach(watches, response => response.Dispose());

        int CountConnections() => IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpConnections()
            .Count(connection => connection.State == TcpState.Established && connection.RemoteEndPoint.Port == api.BaseUri.Port);
    }

    [Fact]
    public async Task Endpoints_OfTheLab_AreNotProbed()
    {
        var clusters = program.Services.GetRequiredService<ClusterWatchers>();
        await Until.TrueAsync("the endpoints", () => clusters.Current.All(cluster => !cluster.Endpoints.IsEmpty));

        Assert.Empty(program.Services.GetRequiredService<EndpointProbes>().Current);
    }

    [Theory]
    [CiTier]
    [InlineData(RunningApplication.Passcode, HttpStatusCode.OK)]
    [InlineData("another-passcode", HttpStatusCode.Unauthorized)]
    public async Task Download_AfterARestart_LastsAsLongAsThePasscode(string passcode, HttpStatusCode expected)
    {
        var folder = Directory.CreateTempSubdirectory("demoapp-download-").FullName;
        string token;
        await using (var before = new RunningApplication($"--Lab:DataDirectory={folder}"))
        {
            await before.InitializeAsync();
            token = FindTokens(await DownloadAsync(before))[0];
        }

        await using (var after = new RunningApplication($"--Lab:DataDirectory={folder}", $"--Presenter:Passcode={passcode}"))
        {
            await after.InitializeAsync();
            using var direct = Connect(Token().Replace(await File.ReadAllTextAsync(Path.Combine(folder, "kubeconfig"), Ct), token));
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(direct.BaseUri, "api"));
            await direct.Credentials.ProcessHttpRequestAsync(request, Ct);
            using var response = await direct.HttpClient.SendAsync(request, Ct);

            Assert.Equal((expected, expected), (await GetStatusAsync(after, Pods, token), response.StatusCode));
        }
        Directory.Delete(folder, recursive: true);
    }

    private static async Task<string> DownloadAsync(RunningApplication application)
    {
        using var client = application.Client(presenter: true);
        return await client.GetStringAsync(new Uri(Download, UriKind.Relative), Ct);
    }

    private static async Task<HttpStatusCode> GetStatusAsync(RunningApplication application, string path, string token)
    {
        using var client = application.Client();
        client.DefaultRequestHeaders.Authorization = token == "" ? null : new("Bearer", token);
        using var response = await client.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Ct);
        return response.StatusCode;
    }

    private static k8s.Kubernetes Connect(string kubeconfig) =>
        new(KubernetesClientConfiguration.BuildConfigFromConfigFile(new MemoryStream(Encoding.UTF8.GetBytes(kubeconfig))));

    private static string[] FindTokens(string kubeconfig) => [.. Token().Matches(kubeconfig).Select(match => match.Value)];

    [GeneratedRegex(@"(?<=token: )\S+")]
    private static partial Regex Token();
}
