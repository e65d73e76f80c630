using System.Net;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Platform.Targets;

public sealed class KubectlSetupTests
{
    private const string Download = "/api/v1/lab/kubeconfig";
    private const string UseDownload = "export KUBECONFIG=~/Downloads/demoapp-lab.yaml";
    private static readonly string UseFile = ShellCommand.SetKubeconfig("/data/kubeconfig", OperatingSystem.IsWindows());
    private static readonly Placement Machine = new(PlacementKind.Machine);
    private static readonly Placement Pod = new(PlacementKind.Pod, "team-3");

    private static readonly Target Lab =
        new(TargetKind.Lab, [new("0") { Kubeconfig = "/data/kubeconfig" }]) { LabApiPorts = [7443, 7444] };

    [Fact]
    public void Reader_AtTheLabsMachine_GetsTheFilesPath() => Assert.Equal([null, UseFile], Describe("http://localhost:8080", Machine));

    [Fact]
    public void Reader_BehindAnHttpsProxy_GetsTheDownload()
    {
        Assert.Equal([Download, UseDownload], Describe("https://team-3.example", Pod));
        Assert.Equal([Download, UseDownload], Describe("https://tunnel.example", Machine));
    }

    [Theory]
    [InlineData("http://localhost:8080", "8080")]
    [InlineData("http://localhost:9000", "9000:8080")]
    public void Reader_AtAPortForward_GetsTheLineThatAddsTheApiServers(string url, string pages) => Assert.Equal(
        [Download, $"kubectl -n team-3 port-forward deployment/demoapp {pages} 7443 7444", UseDownload], Describe(url, Pod));

    [Fact]
    public void Reader_AtAnSshTunnel_GetsTheDownload_AndLearnsThePorts()
    {
        var setup = KubectlSetup.Create(CreateRequest("http://localhost:9000"), Lab, Machine)!;

        Assert.Equal(Download, setup.Download);
        Assert.Contains("7443 and 7444", setup.Steps[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Reader_OnWindows_BelowAPath_GetsTheirOwnLineAndLink()
    {
        var http = CreateRequest("https://demo.example");
        (http.Request.PathBase, http.Request.Headers.UserAgent) = ("/demo", "Mozilla/5.0 (Windows NT 10.0; Win64; x64)");

        var setup = KubectlSetup.Create(http, Lab, Pod)!;

        Assert.Equal($"/demo{Download}", setup.Download);
        Assert.Equal("""$Env:KUBECONFIG="$HOME\Downloads\demoapp-lab.yaml"   # PowerShell""", Assert.Single(setup.Steps).Command);
    }

    [Fact]
    public void Reader_OfRealApiServers_GetsNoDownload()
    {
        var http = CreateRequest("https://demo.example");

        Assert.Null(KubectlSetup.Create(http, Lab with { Kind = TargetKind.Clusters, LabApiPorts = [] }, Pod));
        Assert.Null(KubectlSetup.Create(http, Lab with { LabApiPorts = [] }, Pod)!.Download);
    }

    private static List<string?> Describe(string url, Placement placement)
    {
        var setup = KubectlSetup.Create(CreateRequest(url), Lab, placement)!;
        return [setup.Download, .. setup.Steps.Select(step => step.Command)];
    }

    private static DefaultHttpContext CreateRequest(string url) => new()
    {
        Request = { Scheme = new Uri(url).Scheme, Host = new(new Uri(url).Authority), Protocol = "HTTP/1.1" },
        Connection = { RemoteIpAddress = IPAddress.Loopback, LocalPort = 8080 },
    };
}
