using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Platform.Files;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Federation;

/// <summary>Whose a Service testdb-federated is: what others made is never deleted.</summary>
public sealed class FederatedServiceTests
{
    [Fact]
    public void Manifest_IsDemoAppsOwn() =>
        Assert.True(ManagedByLabel.IsOn(FederatedService.Read().Metadata));

    [Fact]
    public void Manifests_AreReadAsTheKubernetesClientReadsThem()
    {
        AssertSame<V1Service>(FederatedService.Manifest);
        AssertSame<ServiceExport>(ServiceExport.ManifestOf(ServiceExport.Group));
        AssertSame<ServiceExport>(ServiceExport.ManifestOf(ServiceExport.GoogleGroup));

        static void AssertSame<T>(string path) => Assert.Equal(
            KubernetesJson.Serialize(KubernetesYaml.Deserialize<T>(ManifestFiles.Text(path))),
            KubernetesJson.Serialize(ManifestReader.Read<T>(path)));
    }

    [Theory]
    [InlineData("""{"metadata":{"annotations":{"federation.tigera.io/serviceSelector":"federation == \"yes\""}},"spec":{}}""", false)]
    [InlineData("""{"metadata":{"labels":{"app.kubernetes.io/managed-by":"demoapp"}},"spec":{}}""", true)]
    [InlineData("""{"metadata":{"annotations":{"federation.tigera.io/serviceSelector":"team == \"shop\""}},"spec":{}}""", false)]
    [InlineData("""{"metadata":{"labels":{"app.kubernetes.io/managed-by":"Helm"},"annotations":{"federation.tigera.io/serviceSelector":"federation == \"yes\""}},"spec":{}}""", false)]
    [InlineData("""{"metadata":{"labels":{"app.kubernetes.io/managed-by":"demoapp","mirror.linkerd.io/mirrored-service":"true"}},"spec":{}}""", false)]
    [InlineData("""{"metadata":{},"spec":{"selector":{"app":"testdb"}}}""", false)]
    public void Service_OfEachMaker_IsToldByWhatItsMakerWrote(string service, bool isOwn) =>
        Assert.Equal(isOwn, ManagedByLabel.IsOn(KubernetesJson.Deserialize<V1Service>(service).Metadata));
}
