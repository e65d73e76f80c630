using System.Net;
using System.Net.NetworkInformation;
using DemoApp.Features.Stage;
using DemoApp.Platform.Targets;
using Xunit;

namespace DemoApp.Tests.Features.Stage;

public sealed class HostNetworkTests
{
    private static readonly NetworkAddress Ethernet =
        new(IPAddress.Parse("192.168.1.20"), "eth0", "", NetworkInterfaceType.Ethernet, HasGateway: true);

    [Theory]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER", "")]
    [InlineData("KUBERNETES_SERVICE_HOST", "")]
    [InlineData("DOTNET_NOLOGO", "192.168.1.20")]
    public void Addresses_OfAContainerOrAPod_AreNotOfferedToPhones(string variable, string addresses)
    {
        var placement = Placement.Detect(name => name == variable ? "true" : null);

        Assert.Equal(addresses, string.Join(' ', HostNetwork.FindLanAddresses(placement, () => [Ethernet])));
    }

    [Fact]
    public void Addresses_ThatTheSystemDoesNotTell_AreNone() =>
        Assert.Empty(HostNetwork.FindLanAddresses(new(PlacementKind.Machine), () => throw new NetworkInformationException()));
}
