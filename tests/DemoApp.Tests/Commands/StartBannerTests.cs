using DemoApp.Commands;
using DemoApp.Platform.Targets;
using Xunit;

namespace DemoApp.Tests.Commands;

public sealed class StartBannerTests
{
    private static readonly StartBanner Banner = new(
        "http://localhost:8080",
        new(TargetKind.Clusters, [new("0") { Name = "demo-clustera", Testdb = "127.0.0.1:11069", Kubeconfig = "/anna's/config" }]))
    {
        IsWindows = false,
    };

    [Fact]
    public void Banner_LeadsWithTheSignInLink_AndKeepsTheLinesThatScriptsRead()
    {
        var banner = Banner with
        {
            LinkToken = "0123",
            Passcode = "abcd-efgh",
            Phones = ["http://192.168.1.23:8080/", "http://10.8.0.6:8080/"],
            SettingsFiles = ["/opt/demoapp/appsettings.json"],
            MissingSettingsFile = "/home/anna/DemoApp/appsettings.json",
            Notes = ["A note."],
        };

        Assert.Equal(
            """

              Start here: this link signs you in and opens the console.
              Presenter      http://localhost:8080/admin/sign-in?token=0123   (works once)

              Stage          http://localhost:8080/stage   (for the projector)
              Shop           http://localhost:8080/
              Console        http://localhost:8080/admin
              HTTP API       http://localhost:8080/swagger   (for scripts)
              Phones         http://192.168.1.23:8080/
                             if they are on another network, restart with --Stage:Address=http://10.8.0.6:8080/
              Passcode       abcd-efgh
              kubectl        export KUBECONFIG='/anna'\''s/config'
              Settings       /opt/demoapp/appsettings.json
                             put your own in /home/anna/DemoApp/appsettings.json

              demo-clustera  http://localhost:8080/sites/demo-clustera
                             redis-cli -p 11069
                             kubectl get rec -n redis -w

              REAL: these are your own clusters. A break deletes their database pods.
              DemoApp works in namespace redis of demo-clustera.
              A note.

              Press Ctrl-C to stop everything.

            """,
            banner.GetText(), ignoreLineEndingDifferences: true);
    }

    [Fact]
    public void Banner_WithoutALink_LeadsWithTheConsole() =>
        Assert.Matches(@"^\s*Start here: open the console and sign in.\s*Console +http://localhost:8080/admin\s", Banner.GetText());

    [Fact]
    public void Banner_OnWindows_SetsKubeconfigForPowerShell() =>
        Assert.Contains("$Env:KUBECONFIG='/anna''s/config'", (Banner with { IsWindows = true }).GetText(), StringComparison.Ordinal);

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Banner_WithAPortForward_ShowsRedisCli_OnlyWhereItHasUnixSockets(bool isWindows, bool isShown)
    {
        var banner = Banner with { IsWindows = isWindows, Tunnels = new Dictionary<string, string> { ["demo-clustera"] = "redis.sock" } };

        Assert.Equal(isShown, banner.GetText().Contains("redis-cli", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("db.example:6380", true)]
    [InlineData("redis://db:port", false)]
    public void Banner_ShowsRedisCli_OnlyForAnAddressWithAHost(string address, bool isShown)
    {
        var banner = Banner with { Target = new(TargetKind.Clusters, [new("0") { Name = "a", Testdb = address }]) };

        Assert.Equal(isShown, banner.GetText().Contains("redis-cli", StringComparison.Ordinal));
    }
}
