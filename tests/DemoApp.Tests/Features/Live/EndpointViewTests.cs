using DemoApp.Features.Diagnosis;
using DemoApp.Kubernetes.Federation;
using DemoApp.Tests.Features.Operations;
using Xunit;

namespace DemoApp.Tests.Features.Live;

public sealed class EndpointViewTests
{
    [Theory]
    [InlineData("Calico", "unlisted:1", "rec-0", true)]
    [InlineData("Calico", "both:1", "remote-west/rec-0", false)]
    [InlineData("Cilium", "a:1", "rec-0", true)]
    [InlineData("MultiClusterServices", "b:1", "rec-0", false)]
    [InlineData("MultiClusterServices", "both:1", "rec-0", null)]
    [InlineData("MultiClusterServices", "gateway:1", null, null)]
    public void Endpoint_IsLocalOrRemote_OnlyWhereThatIsKnown(string product, string address, string? pod, bool? isLocal)
    {
        var a = Worlds.Cluster("a") with { Endpoints = ["a:1", "both:1"], FederatedBy = Enum.Parse<FederationProduct>(product) };
        var b = Worlds.Cluster("b") with { Endpoints = ["b:1", "both:1"] };

        Assert.Equal(isLocal, EndpointView.IsIn(a, new(address, pod, true), [a, b]));
    }
}
