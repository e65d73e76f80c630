using System.Text.Json.Nodes;
using DemoApp.Kubernetes.Kubeconfigs;
using k8s.Exceptions;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Kubeconfigs;

/// <summary>A kubeconfig leads where kubectl goes by it, or it is said what keeps it from that.</summary>
[CiTier]
public sealed class KubeconfigFileTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-kubeconfig-");

    [Fact]
    public void SeveralFiles_AreMerged_AndTheFirstThatSaysAThingCounts()
    {
        var first = Text("""
            current-context: a
            contexts: [{name: a, context: {cluster: one, user: anna}}]
            users: [{name: bert, user: {token: first}}]
            """, "/first");
        var second = Text("""
            current-context: b
            contexts: [{name: b, context: {cluster: one, user: bert}}]
            clusters: [{name: one, cluster: {server: https://one.example, certificate-authority: ca.pem}}]
            users: [{name: anna, user: {tokenFile: token}}, {name: bert, user: {token: second}}]
            """, "/second");

        var merged = first.With(second);

        Assert.Equal(("a", Path.Combine("/second", "ca.pem")), (merged.CurrentContext, merged.Clusters["one"].AuthorityFile));
        Assert.Equal((Path.Combine("/second", "token"), "first"), (merged.Users["anna"].TokenFile, merged.Users["bert"].Token));
        Assert.Equal("b", Text("contexts: []", "/").With(second).CurrentContext);
    }

    [Fact]
    public void Context_IsReadWithItsServersNameAndProxy()
    {
        var read = Read("server: https://0.0.0.0:6443, tls-server-name: kubernetes.example, proxy-url: socks5://127.0.0.1:1080", "token: abc");

        Assert.Equal(("https://127.0.0.1:6443", "kubernetes.example", "abc"), (read.Read.Host, read.Read.TlsServerName, read.Read.AccessToken));
        Assert.Equal(new Uri("socks5://127.0.0.1:1080"), read.Proxy);
    }

    [Theory]
    [InlineData("proxy-url: 'ftp://x'", "", "cluster c: proxy-url must be a URL")]
    [InlineData("", "as: admin", "user u: 'as' is not supported")]
    [InlineData("", "as-groups: [admins]", "user u: 'as-groups' is not supported")]
    [InlineData("", "auth-provider: {name: gcp, config: {access-token: x}}", "user u: auth-provider 'gcp' is not supported")]
    [InlineData("", "exec: {command: login, interactiveMode: Always}", "user u: interactiveMode Always is not supported")]
    [InlineData("", "exec: {apiVersion: v1}", "user u: exec has no command")]
    [InlineData("proxy-url: proxy.example", "", "cluster c: proxy-url must be a URL")]
    public void Setting_ThatIsNotSupported_IsRefusedByName(string cluster, string user, string why) => Assert.Contains(
        why, Assert.Throws<KubeConfigException>(() => Read($"server: https://one.example, {cluster}", user)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("x", "it has no context 'x'. Available contexts: a, lost")]
    [InlineData("lost", "the context lost refers to the user 'nobody', which does not exist")]
    public void Context_ThatIsNotThere_IsNamedWithThoseThatAre(string context, string why) => Assert.Contains(
        why, Assert.Throws<KubeConfigException>(() => Read("server: https://one.example", "token: x", context)).Message, StringComparison.Ordinal);

    [Fact]
    public void Cluster_WithoutAServer_IsRefused()
    {
        var error = Assert.Throws<KubeConfigException>(() => Read("tls-server-name: one.example", "token: x"));

        Assert.EndsWith("the cluster c has no server", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void AuthorityFile_WithoutACertificate_IsRefused()
    {
        File.WriteAllText(Path.Combine(folder.FullName, "ca.pem"), "plain text");

        var error = Assert.Throws<KubeConfigException>(() => Read("server: https://one.example, certificate-authority: ca.pem", ""));

        Assert.EndsWith("certificate-authority has no certificate", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Context_WithoutAUser_IsAnonymous()
    {
        var file = Path.Combine(folder.FullName, "config");
        File.WriteAllText(file, """
            contexts: [{name: a, context: {cluster: c}}]
            clusters: [{name: c, cluster: {server: https://one.example}}]
            """);

        var configuration = KubeconfigFile.Read(file, "a").Read;

        Assert.Null(configuration.AccessToken);
        Assert.Null(configuration.TokenProvider);
    }

    [Fact]
    public void Token_ComesFromThePlugin_OrElseFromTheTokenFile()
    {
        var withFile = Read("server: https://one.example", "token: x, tokenFile: token").Read;
        var withPlugin = Read("server: https://one.example", "tokenFile: token, exec: {command: login, provideClusterInfo: true}").Read;

        Assert.IsType<TokenFile>(withFile.TokenProvider);
        Assert.Null(withFile.AccessToken);
        Assert.IsType<CredentialPlugin>(withPlugin.TokenProvider).Dispose();
    }

    [Fact]
    public void PluginConfig_KeepsItsBooleans()
    {
        var text = Text("""
            clusters: [{name: c, cluster: {extensions: [{name: client.authentication.k8s.io/exec, extension: {cache: true, zone: eu}}]}}]
            """, "/");

        Assert.Equal("""{"cache":true,"zone":"eu"}""", text.Clusters["c"].PluginConfig?.ToJsonString());
    }

    [Fact]
    public async Task Plugin_ThatAsksForIt_IsToldOfTheCluster()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The plugin is a shell script.");
        var script = Path.Combine(folder.FullName, "plugin.sh");
        await File.WriteAllTextAsync(
            script, "#!/bin/sh\nprintf %s \"$KUBERNETES_EXEC_INFO\" > \"$(dirname \"$0\")/info\"\necho '{\"status\":{\"token\":\"abc\"}}'\n", TestContext.Current.CancellationToken);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(script, UnixFileMode.UserRead | UnixFileMode.UserExecute | UnixFileMode.UserWrite);
        }
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "ca.pem"), "who signs", TestContext.Current.CancellationToken);
        var text = Text("""
            clusters:
            - name: one
              cluster:
                server: https://one.example
                certificate-authority: ca.pem
                extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: "06", retries: 3}}]
            users: [{name: u, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin.sh, provideClusterInfo: true}}}]
            """, folder.FullName);
        using var plugin = new CredentialPlugin(text.Users["u"].Plugin!, folder.FullName, text.Clusters["one"]);

        Assert.Equal("abc", (await plugin.GetAuthenticationHeaderAsync(TestContext.Current.CancellationToken)).Parameter);

        var told = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(folder.FullName, "info"), TestContext.Current.CancellationToken))!["spec"]!;
        Assert.Equal("https://one.example", told["cluster"]!["server"]!.GetValue<string>());
        Assert.Equal("who signs", System.Text.Encoding.ASCII.GetString(Convert.FromBase64String(told["cluster"]!["certificate-authority-data"]!.GetValue<string>())));
        Assert.Equal("""{"audience":"06","retries":3}""", told["cluster"]!["config"]!.ToJsonString());
    }

    [Theory]
    [InlineData("contexts: []", "it has no current-context. Set Context")]
    [InlineData("current-context: null", "it has no current-context. Set Context")]
    [InlineData("contexts: [\n  name: {", "line 3, column 1: ")]
    [InlineData(null, "cannot be read: Could not find file")]
    public void File_ThatCannotBeUsed_IsNamedWithTheReason(string? content, string why)
    {
        var file = Path.Combine(folder.FullName, "config");
        if (content is not null)
        {
            File.WriteAllText(file, content);
        }

        var error = Assert.Throws<KubeConfigException>(() => KubeconfigFile.Read(file, context: null));

        Assert.StartsWith($"the kubeconfig {file} cannot be read: ", error.Message, StringComparison.Ordinal);
        Assert.Contains(why, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("bm90IGEgY2VydGlmaWNhdGU=")]
    [InlineData("not base64")]
    public void AuthorityData_ThatIsNoCertificate_IsRefused(string data) =>
        Assert.Throws<KubeConfigException>(() => Read($"server: https://one.example, certificate-authority-data: {data}", ""));

    [Fact]
    public void AuthProvider_OidcWithoutAToken_IsRefusedWithAdvice()
    {
        var error = Assert.Throws<KubeConfigException>(() => Read("server: https://one.example", "auth-provider: {name: oidc}"));

        Assert.EndsWith("auth-provider 'oidc' has no id-token. Run kubectl once to get one", error.Message, StringComparison.Ordinal);
    }

    public void Dispose() => folder.Delete(recursive: true);

    private static KubeconfigText Text(string text, string folder) => new(text, folder);

    private ClusterAddress Read(string cluster, string user, string? context = null)
    {
        var file = Path.Combine(folder.FullName, "config");
        File.WriteAllText(file, $$$"""
            current-context: a
            contexts: [{name: a, context: {cluster: c, user: u}}, {name: lost, context: {cluster: c, user: nobody}}]
            clusters: [{name: c, cluster: { {{{cluster}}} }}]
            users: [{name: u, user: { {{{user}}} }}]
            """);
        return KubeconfigFile.Read(file, context);
    }
}
