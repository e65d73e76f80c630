using DemoApp.Features.Stage;
using Xunit;

namespace DemoApp.Tests.Features.Stage;

[CiTier]
public sealed class WslNetworkTests
{
    [Theory]
    [InlineData("nat", true)]
    [InlineData("mirrored", false)]
    [InlineData("wsl1", false)]
    public void Mode_AsWslinfoPrintsIt_DecidesWhetherTheAddressIsPrivate(string mode, bool isPrivate) =>
        Assert.Equal(isPrivate, WslNetwork.Detect(InWsl, PathTools.Find("echo"), mode));

    [Fact]
    public void Machine_OutsideWsl_HasNoPrivateAddress() => Assert.False(WslNetwork.Detect(_ => null, PathTools.Find("echo"), "nat"));

    [Fact]
    [FullTier("It waits for the timeout of 5 s.")]
    public void Wslinfo_ThatHangs_DoesNotHoldUpTheStart() => Assert.False(WslNetwork.Detect(InWsl, PathTools.Find("sleep"), "7"));

    private static string? InWsl(string variable) => variable == "WSL_DISTRO_NAME" ? "Ubuntu" : null;
}
