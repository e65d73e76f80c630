using DemoApp.Platform.Edge;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class LanBindingTests
{
    [Theory]
    [InlineData("Urls", "http://*:8080")]
    [InlineData("Urls", "http://*:5000", "Urls=http://localhost:5000")]
    [InlineData("Urls", "https://*:5001;http://192.168.1.20:80", "Urls=https://127.0.0.1:5001;http://192.168.1.20:80")]
    [InlineData("Kestrel:Endpoints:Web:Url", "http://*:5000", "Kestrel:Endpoints:Web:Url=http://localhost:5000")]
    [InlineData("Urls", null, "HTTP_PORTS=5000")]
    public void Room_ListensBeyondThisMachine_BehindAPasscode(string setting, string? value, params string[] settings)
    {
        var configuration = Open(settings);

        Assert.Equal(value, configuration[setting]);
        Assert.Equal("random", configuration["Presenter:Passcode"]);
        Assert.DoesNotContain(ListenAddresses.Read(configuration), address => address.IsLocal);
    }

    [Fact]
    public void Room_WithAPasscode_KeepsIt() => Assert.Equal("open-sesame", Open("Presenter:Passcode=open-sesame")["Presenter:Passcode"]);

    [Theory]
    [InlineData("true")]
    [InlineData("false", "Presenter:AllowHttp=false")]
    [InlineData(null, "Clusters:0:Context=prod")]
    [InlineData(null, "Clusters:0:Testdb=db.example:6379")]
    public void Room_AllowsThePasscodeOverPlainHttp_OnlyInTheLab(string? allowHttp, params string[] settings) =>
        Assert.Equal(allowHttp, Open(settings)["Presenter:AllowHttp"]);

    private static IConfigurationRoot Open(params string[] settings)
    {
        var configuration = new ConfigurationBuilder().AddCommandLine(settings).Build();
        configuration.OpenToRoom();
        return configuration;
    }
}
