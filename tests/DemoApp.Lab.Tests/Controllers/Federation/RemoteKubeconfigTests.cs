using DemoApp.Lab.Controllers.Federation;
using k8s.Exceptions;
using Xunit;

namespace DemoApp.Lab.Tests.Controllers.Federation;

public sealed class RemoteKubeconfigTests
{
    [Fact]
    public void Kubeconfig_ThatNamesFilesAndAProgram_GivesOnlyItsServerAndToken()
    {
        var kubeconfig = RemoteKubeconfig.Parse(Compose(
            cluster: "certificate-authority: missing/ca.pem, proxy-url: 'http://127.0.0.1:1'",
            user: "token: abc, tokenFile: missing/token, client-certificate: missing/user.pem, client-key: missing/user.key, "
                + "exec: {apiVersion: client.authentication.k8s.io/v1, command: missing/program}"));

        // KubernetesClient would throw if it looked for any of them.
        using var client = kubeconfig.CreateClient();

        Assert.Equal(new RemoteKubeconfig(new("https://127.0.0.1:7444"), "abc", null, null, false), kubeconfig);
        Assert.Equal(new Uri("https://127.0.0.1:7444"), client.BaseUri);
    }

    [Theory]
    [InlineData("tokenFile: missing/token")]
    [InlineData("exec: {command: missing/program}")]
    public void Kubeconfig_WithoutAToken_IsRefused(string user)
    {
        var error = Assert.Throws<KubeConfigException>(() => RemoteKubeconfig.Parse(Compose("tls-server-name: b", user)));

        Assert.Contains("has no token", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("clusters: [null]")]
    [InlineData("{current-context: a, contexts: [{name: a}]}")]
    public void Kubeconfig_WithoutAServer_IsRefused(string yaml) => Assert.Throws<KubeConfigException>(() => RemoteKubeconfig.Parse(yaml));

    private static string Compose(string cluster, string user) => $$$"""
        current-context: second
        contexts: [{name: first, context: {cluster: a, user: a}}, {name: second, context: {cluster: b, user: b}}]
        clusters:
        - {name: a, cluster: {server: 'https://127.0.0.1:7443'}}
        - {name: b, cluster: {server: 'https://127.0.0.1:7444', {{{cluster}}} }}
        users: [{name: a, user: {token: other}}, {name: b, user: { {{{user}}} }}]
        """;
}
