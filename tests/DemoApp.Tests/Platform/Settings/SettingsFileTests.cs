using System.Text;
using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Settings;

public sealed class SettingsFileTests : IDisposable
{
    private const string Passcode = "{ \"Presenter\": { \"Passcode\": \"grüne-wiese\" } }\r\n";

    private readonly AppFolders folders =
        new(AppContext.BaseDirectory, IsCheckout: false, Directory.CreateTempSubdirectory("demoapp-settings-").FullName);

    public void Dispose() => Directory.Delete(folders.User, recursive: true);

    [Theory]
    [InlineData("""{"Lab":{"DataDirectroy":"b"}}""", "Lab:DataDirectroy is not a setting. Did you mean Lab:DataDirectory?")]
    [InlineData("""{"Clusters":[{},{"Kubeconfg":"b"}]}""", "Clusters:1:Kubeconfg is not a setting. Did you mean Clusters:1:Kubeconfig?")]
    [InlineData("""{"Passcode":"my-passcode"}""", "Passcode is not a setting. Did you mean Presenter:Passcode?")]
    [InlineData("""{"Urls":["http://localhost:1"]}""", "Urls:0 is not a setting. Did you mean Urls?")]
    [InlineData("""{"Weather":{"Today":"fine"}}""", "Weather:Today is not a setting. See demoapp help settings.")]
    public void Setting_ThatNothingReads_StopsTheStart(string json, string error) =>
        Assert.Equal([$"{folders.Settings}: {error}"], Refuse(Encoding.UTF8.GetBytes(json)));

    [Fact]
    public void File_WithTheFrameworksSettingsAndEmptySections_IsReadAndNamed()
    {
        var configuration = Read("""
            {
              // A comment.
              "$schema": "appsettings.schema.json",
              "//": "for the talk",
              "Testdb": { "_comment": ["slow", "network"], "//Deadline": "5s" },
              "AllowedHosts": "*",
              "Kestrel": { "AddServerHeader": false },
              "ForwardedHeaders": { "KnownProxies": ["::1"], "KnownNetworks": [] },
              "Clusters": [],
              "Lab": {},
            }
            """u8.ToArray());

        Assert.Equal("::1", configuration["ForwardedHeaders:KnownProxies:0"]);
        Assert.Equal(folders.Settings, SettingsFile.GetPaths(configuration).Last());
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void File_WithAByteOrderMark_KeepsItsLetters(string name)
    {
        var encoding = Encoding.GetEncoding(name);

        Assert.Equal("grüne-wiese", Read([.. encoding.Preamble, .. encoding.GetBytes(Passcode)])["Presenter:Passcode"]);
    }

    [Theory]
    [InlineData(new byte[0])]
    [InlineData(new byte[] { 0xef, 0xbb, 0xbf })]
    public void File_ThatIsNotUnicode_StopsTheStart(byte[] mark) =>
        Assert.Equal([$"{folders.Settings} is not Unicode. Save it as UTF-8."], Refuse([.. mark, .. Encoding.Latin1.GetBytes(Passcode)]));

    private IEnumerable<string> Refuse(byte[] content) => Assert.Throws<OptionsValidationException>(() => Read(content)).Failures;

    private ConfigurationManager Read(byte[] content)
    {
        File.WriteAllBytes(folders.Settings, content);
        var start = new StartOptions(folders, [], Room: false);
        var builder = WebApplication.CreateBuilder(start.ToHostOptions());
        builder.AddSettings(start);
        return builder.Configuration;
    }
}
