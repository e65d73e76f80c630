using System.Text.Json.Nodes;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Manifests;

/// <summary>Behind a Gateway, the live feed stays open, and a break takes no replica out of the load balancer.</summary>
public sealed class GatewayTests
{
    [Fact]
    public async Task Gateway_Rendered_TurnsTheTimeoutsOfTheLiveFeedOff()
    {
        var feed = GetSpec(await RenderAsync("gateway"), "HTTPRoute")["rules"]![0]!;

        Assert.Contains(feed["matches"]!.AsArray(), match => Rendered.Text(match!["path"]!["value"]) == "/hubs/live");
        Assert.Contains(feed["matches"]!.AsArray(), match => Rendered.Text(match!["path"]!["value"]) == "/k8s");
        Assert.Equal("0s", Rendered.Text(feed["timeouts"]!["request"]));
        Assert.Equal("0s", Rendered.Text(feed["timeouts"]!["backendRequest"]));
    }

    [Fact]
    public async Task Gke_Rendered_HasItsTimeoutInAPolicy_AndNoneInTheRoute()
    {
        var objects = await RenderAsync("gke");
        var policy = GetSpec(objects, "GCPBackendPolicy");

        Assert.All(GetSpec(objects, "HTTPRoute")["rules"]!.AsArray(), rule => Assert.Null(rule!["timeouts"]), throwIfEmpty: true);
        Assert.Equal("demoapp", Rendered.Text(policy["targetRef"]!["name"]));
        Assert.Equal(TimeSpan.FromDays(1), ParseSeconds(policy["default"]!["timeoutSec"]));
    }

    [Fact]
    public async Task Gke_Rendered_ProbesReadinessInsteadOfTheShop()
    {
        var policy = GetSpec(await RenderAsync("gke"), "HealthCheckPolicy");

        Assert.Equal("demoapp", Rendered.Text(policy["targetRef"]!["name"]));
        Assert.Equal("/readyz", Rendered.Text(policy["default"]!["config"]!["httpHealthCheck"]!["requestPath"]));
    }

    [Fact]
    public async Task Gke_Rendered_TrustsTheNetworksOfAnyProxyAndThoseOfGoogle()
    {
        var usual = GetSetting(await RenderAsync("proxy"), "ForwardedHeaders__KnownNetworks");
        var onGke = GetSetting(await RenderAsync("gke"), "ForwardedHeaders__KnownNetworks");

        Assert.Equal($"{usual},35.191.0.0/16,130.211.0.0/22", onGke);
    }

    [Fact]
    public async Task Gke_Rendered_DrainsAsLongAsTheLoadBalancer_WithinTheGracePeriod()
    {
        var objects = await RenderAsync("gke");
        var drain = TimeSpan.Parse(GetSetting(objects, "Hosting__Drain"), null);
        var balancer = ParseSeconds(GetSpec(objects, "GCPBackendPolicy")["default"]!["connectionDraining"]!["drainingTimeoutSec"]);
        var grace = ParseSeconds(GetSpec(objects, "Deployment")["template"]!["spec"]!["terminationGracePeriodSeconds"]);

        Assert.InRange(drain, balancer + TimeSpan.FromMinutes(1), grace - TimeSpan.FromSeconds(10));
    }

    [Fact]
    public async Task LoadBalancer_Rendered_KeepsTheClientsAddresses_AndTrustsNoHeader()
    {
        var objects = await RenderAsync("load-balancer");
        var service = GetSpec(objects, "Service");

        Assert.Equal("LoadBalancer Local", $"{service["type"]} {service["externalTrafficPolicy"]}");
        Assert.DoesNotContain("ForwardedHeaders", $"{GetSpec(objects, "Deployment")}", StringComparison.Ordinal);
    }

    private static async Task<IReadOnlyList<JsonNode>> RenderAsync(string component)
    {
        using var overlay = new OwnOverlay("base", $"components/{component}");
        return await Rendered.ByKustomizeAsync(overlay.Folder);
    }

    private static JsonNode GetSpec(IEnumerable<JsonNode> objects, string kind) => objects.OfKind(kind).Single()["spec"]!;

    private static string GetSetting(IEnumerable<JsonNode> objects, string name) =>
        GetSpec(objects, "Deployment")["template"]!["spec"]!["containers"]![0]!["env"]!.AsArray()
            .Single(variable => Rendered.Text(variable!["name"]) == name)!["value"]!.ToString();

    private static TimeSpan ParseSeconds(JsonNode? node) => TimeSpan.FromSeconds(int.Parse(node!.ToString(), null));
}
