using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using DemoApp.Auth;
using DemoApp.Platform.Edge;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class ListenAddressTests
{
    /// <summary>Each setting by which Kestrel listens, and that it takes a passcode when others can reach the program.</summary>
    [Theory]
    [InlineData("http://localhost:5000", true, "Urls=http://localhost:5000")]
    [InlineData("http://+:5000", false, "Urls=http://+:5000", "HTTP_PORTS=80")]
    [InlineData("http://*:5000", false, "HTTP_PORTS=5000")]
    [InlineData("https://*:5001", false, "HTTPS_PORTS=5001")]
    [InlineData("http://0.0.0.0:5000", false, "Urls=http://localhost:8080", "Kestrel:Endpoints:Web:Url=http://0.0.0.0:5000")]
    [InlineData("http://127.0.0.1:5000", true, "Urls=http://+:8080", "Kestrel:Endpoints:Web:Url=http://127.0.0.1:5000")]
    [InlineData("http://+:8080", false, "Urls=http://+:8080", "preferHostingUrls=true", "Kestrel:Endpoints:Web:Url=http://127.0.0.1:5000")]
    public void Read_AnySetting_IsTheOneThatKestrelObeys(string url, bool isLocal, params string[] settings)
    {
        var configuration = Of(settings);

        var address = Assert.Single(ListenAddresses.Read(configuration));

        Assert.Equal((url, isLocal), (address.Url, address.IsLocal));
        var errors = new PresenterOptions().FindErrors([address]).ToList();
        Assert.Equal(isLocal ? 0 : 1, errors.Count);
        Assert.All(errors, error => Assert.Contains($"others can reach {url}", error, StringComparison.Ordinal));
    }

    [Fact]
    public void Check_NothingSet_ListensAtThisMachineAlone()
    {
        var configuration = Of();
        configuration["Urls"] = null;

        configuration.UseDefaultUrl();

        Assert.Equal("http://localhost:8080", configuration["Urls"]);
    }

    [Theory]
    [InlineData("Urls=http://localhost:0", "Urls is http://localhost:0. For any free port use http://127.0.0.1:0.")]
    [InlineData("Kestrel:Endpoints:Web:Url=localhost:80", "Kestrel:Endpoints:Web:Url is 'localhost:80'. Use an address such as http://localhost:8080.")]
    [InlineData("HTTP_PORTS=web", "ASPNETCORE_HTTP_PORTS is 'http://*:web'. Use an address such as http://localhost:8080.")]
    public void Check_AddressThatKestrelCannotUse_IsOneSentence(string setting, string sentence) =>
        Assert.Equal(sentence, Assert.Single(UrlCheck.FindErrors(Of(setting))));

    [Fact]
    public void Check_TakenPort_SaysWhatToDo()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;

        Assert.Empty(UrlCheck.FindErrors(Of($"Urls=http://127.0.0.1:{port}"), willListen: false));
        var sentence = Assert.Single(UrlCheck.FindErrors(Of($"Urls=http://127.0.0.1:{port}")));

        Assert.StartsWith($"Urls http://127.0.0.1:{port} is taken: another program listens on port {port}. Stop it or set Urls", sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("localhost", false, "start DemoApp with --port ")]
    [InlineData("*", true, "start DemoApp with --port ")]
    [InlineData("*", false, "such as --Urls=http://*:")]
    public void Check_TakenPort_AdvisesTheFlag_IfThatKeepsTheHost(string host, bool isRoom, string advice)
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        var errors = UrlCheck.FindErrors(Of($"Urls=http://{host}:{((IPEndPoint)other.LocalEndpoint).Port}"), isRoom: isRoom);

        Assert.Contains(advice, Assert.Single(errors), StringComparison.Ordinal);
    }

    /// <summary>Node.js listens on ::1 for "localhost". Only Windows lets a wildcard bind beside a program on 127.0.0.1.</summary>
    [Theory]
    [InlineData("*", "127.0.0.1")]
    [InlineData("*", "::1")]
    [InlineData("localhost", "::1")]
    public void Check_PortThatIsTakenOnLocalhostOnly_IsNoticed(string host, string taken)
    {
        var address = IPAddress.Parse(taken);
        var own = NetworkInterface.GetAllNetworkInterfaces().SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses);
        Assert.SkipUnless(own.Any(unicast => unicast.Address.Equals(address)), $"This machine has no address {taken}.");
        using var other = new TcpListener(address, 0);
        other.Start();

        var errors = UrlCheck.FindErrors(Of($"Urls=http://{host}:{((IPEndPoint)other.LocalEndpoint).Port}"));

        Assert.Contains("is taken: another program listens", Assert.Single(errors), StringComparison.Ordinal);
    }

    [Fact]
    public void Check_PortThatAnotherDemoAppHas_SaysHowToStartBesideIt()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var data = Directory.CreateTempSubdirectory("demoapp-taken-").FullName;
        using (new FileStream(Path.Combine(data, "lock"), FileMode.Create, FileAccess.ReadWrite, FileShare.None))
        {
            var taken = Of($"Urls=http://127.0.0.1:{((IPEndPoint)other.LocalEndpoint).Port}", $"Lab:DataDirectory={data}");
            var sentence = Assert.Single(UrlCheck.FindErrors(taken));
            Assert.Contains($"DemoApp is already running, with its data in {data}.", sentence, StringComparison.Ordinal);
        }
        Directory.Delete(data, recursive: true);
    }

    [Fact]
    public void Check_HostName_IsLeftToKestrel()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        Assert.Empty(UrlCheck.FindErrors(Of($"Urls=http://demo.example:{((IPEndPoint)other.LocalEndpoint).Port}")));
    }

    [Theory]
    [InlineData("Urls", true)]
    [InlineData("Kestrel:Endpoints:Web:Url", false)]
    public void Check_TakenPort_SuggestsAFreeOneOnlyForUrls(string setting, bool suggests)
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        var sentence = Assert.Single(UrlCheck.FindErrors(Of($"{setting}=http://{other.LocalEndpoint}")));

        Assert.Equal(suggests, sentence.Contains(", such as --Urls=http://127.0.0.1:", StringComparison.Ordinal));
    }

    private static IConfigurationRoot Of(params string[] settings) => new ConfigurationBuilder().AddInMemoryCollection(
        settings.Select(one => KeyValuePair.Create(one[..one.IndexOf('=')], (string?)one[(one.IndexOf('=') + 1)..]))).Build();
}
