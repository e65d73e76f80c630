using DemoApp.Features.Stage;
using Xunit;

namespace DemoApp.Tests.Features.Stage;

public sealed class ReachabilityTests
{
    [Theory]
    [InlineData("http://localhost:8080/")]
    [InlineData("http://LOCALHOST./")]
    [InlineData("http://shop.localhost/")]
    [InlineData("http://127.0.0.1:8080/")]
    [InlineData("http://127.1.2.3/")]
    [InlineData("http://[::1]:8080/")]
    [InlineData("http://[::ffff:127.0.0.1]/")]
    [InlineData("http://0.0.0.0:8080/")]
    [InlineData("http://[::]/")]
    [InlineData("http://[fe80::1]/")]
    [InlineData("http://my-laptop:8080/")]
    [InlineData("http://")]
    public void Address_OfThisMachineAlone_OpensOnNoPhone(string address) => Assert.False(Reachability.IsOpen(address));

    [Theory]
    [InlineData("http://192.168.1.20:8080/")]
    [InlineData("http://[2001:db8::1]/")]
    [InlineData("https://demo.example/")]
    [InlineData("http://my-laptop.local:8080/")]
    public void Address_InTheRoomsNetwork_Opens(string address) => Assert.True(Reachability.IsOpen(address));

    [Fact]
    public void Name_OfTheHostsFile_IsFoundWhereItIsANameAndNoComment()
    {
        string[] hosts = ["# 10.0.0.9 other.example", "10.0.0.7\tLaptop laptop.example  # mine", ""];

        Assert.True(Reachability.IsIn(hosts, "http://laptop.example:8080/"));
        Assert.False(Reachability.IsIn(hosts, "http://other.example/"));
        Assert.False(Reachability.IsIn(hosts, "http://10.0.0.7/"));
    }
}
