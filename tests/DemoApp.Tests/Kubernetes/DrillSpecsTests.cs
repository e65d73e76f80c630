using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class DrillSpecsTests
{
    [Theory]
    [InlineData("nothing", false)]
    [InlineData("name", true)]
    [InlineData("port", true)]
    [InlineData("targetPort", true)]
    [InlineData("ports", true)]
    public void FederatedService_IsEdited_IfItsPortDiffersFromTheManifest(string field, bool isEdited)
    {
        var service = FederatedService.Read();
        var port = service.Spec.Ports[0];
        port.Name = field == "name" ? "other" : port.Name;
        port.TargetPort = field == "targetPort" ? 1 : port.Port;
        port.Port = field == "port" ? 1 : port.Port;
        service.Spec.Ports = field == "ports" ? null : [port];

        Assert.Equal(isEdited, new DrillSpecs([], [service], HasRouteMap: true).IsFederatedServiceEdited());
    }
}
