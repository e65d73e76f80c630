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
        Assert.Equal(isPrivate, WslNetwork.ReportsPrivateMode(PathTools.Find("echo"), mode));

    [Fact]
    [FullTier("It waits for the timeout of 5 s.")]
    public void Wslinfo_ThatHangs_DoesNotHoldUpTheStart() => Assert.False(WslNetwork.ReportsPrivateMode(PathTools.Find("sleep"), "7"));
}
