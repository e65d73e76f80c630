using System.Text.Json.Nodes;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Manifests;

/// <summary>The NetworkPolicies allow what docs/hosting.md promises, and a component is needed for each addition.</summary>
public sealed class NetworkPolicyTests
{
    /// <param name="component">Under k8s/components; null for the base alone.</param>
    /// <param name="space">The destination's namespace; null for an address that belongs to no pod.</param>
    [Theory]
    [InlineData(null, "UDP", null, new[] { 53 })]
    [InlineData(null, "TCP", null, new[] { 53, 443, 6443 })]
    [InlineData("openshift", "UDP", "openshift-dns", new[] { 5353 })]
    [InlineData("external-database", "TCP", null, new[] { 6379, 6380, 8503, 10000 })]
    [InlineData("linkerd", "TCP", "linkerd", new[] { 8080, 8086, 8090 })]
    [InlineData("linkerd", "TCP", null, new[] { 4143 })]
    public async Task Egress_IsAllowed(string? component, string protocol, string? space, int[] ports)
    {
        using var overlay = new OwnOverlay("base", component is null ? [] : [$"components/{component}"]);
        var policies = (await Rendered.ByKustomizeAsync(overlay.Folder)).OfKind("NetworkPolicy").ToList();

        Assert.All(ports, port => Assert.Equal(
            component is null ? "demoapp" : $"demoapp-{component}{(component == "openshift" ? "-dns" : "")}",
            Rendered.Text(Assert.Single(policies, policy => Allows(policy, protocol, space, port))["metadata"]!["name"])));
    }

    [Fact]
    public async Task Egress_ToTheRecsPods_AllowsRedisDefaultPortAndTheAssignedOnes()
    {
        using var overlay = new OwnOverlay("base", []);
        var policy = Assert.Single((await Rendered.ByKustomizeAsync(overlay.Folder)).OfKind("NetworkPolicy"));

        var rule = Assert.Single(policy["spec"]!["egress"]!.AsArray(), rule => rule!["to"] is not null);
        Assert.Equal(["6379-", "10000-19999"], rule!["ports"]!.AsArray().Select(range => $"{range!["port"]}-{range["endPort"]}"));
    }

    private static bool Allows(JsonNode policy, string protocol, string? space, int port)
    {
        return policy["spec"]!["egress"]!.AsArray().Any(
            rule => rule!["ports"]!.AsArray().Any(HasPort) && (rule["to"] is not JsonArray peers || peers.Any(IsNamespace)));

        bool HasPort(JsonNode? range) =>
            $"{range!["protocol"]}" == protocol && port >= (int)range["port"]! && port <= (int)(range["endPort"] ?? range["port"])!;

        bool IsNamespace(JsonNode? peer) =>
            peer!["podSelector"] is null && $"{peer["namespaceSelector"]?["matchLabels"]?["kubernetes.io/metadata.name"]}" == space;
    }
}
