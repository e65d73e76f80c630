using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Features.Shop;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Composition;

public sealed class HostSettingsTests
{
    [Theory]
    [InlineData("Urls Lab:Pace Shop:Queue Shop:Orders Testdb:Deadline", "Lab:Pace=fast")]
    [InlineData(
        "Urls Shop:Queue Shop:Orders Testdb:Deadline Clusters:0:Testdb Clusters:0:Kubeconfig", "Clusters:0:Name=a", "Clusters:0:Kubeconfig=none")]
    public void Validate_ErrorsInSeveralSections_NamesEachOnce(string keys, params string[] settings)
    {
        var builder = WebApplication.CreateEmptyBuilder(
            new() { Args = ["Urls=nowhere", "Shop:Orders=many", "Shop:Queue=0", "Testdb:Deadline=soon", .. settings] });
        builder.Services.AddShop(builder.Configuration).AddTestdb(builder.Configuration).AddClusters(builder.Configuration);

        var error = Assert.Throws<OptionsValidationException>(() => builder.ValidateSettings(willListen: true));

        Assert.Equal(keys, string.Join(' ', error.Failures.Select(line => line.Split(' ')[0])));
    }

    [Fact]
    public async Task Start_WithAnInvalidSetting_FailsBeforeTheLabTouchesItsFolder()
    {
        var folder = Directory.CreateTempSubdirectory("demoapp-settings-");
        await using var program = new StartedProgram(
            ["--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0", $"--Lab:DataDirectory={folder}", "--Shop:Queue=0"]);

        var error = await Assert.ThrowsAsync<InvalidOperationException>(program.HostAsync);

        Assert.Equal("The program ended with 1.", error.Message);
        Assert.Empty(folder.EnumerateFileSystemInfos());
        folder.Delete();
    }

    [Fact]
    [CiTier]
    public async Task Secret_WithALineBreakFromItsFile_WorksWithoutIt()
    {
        await using var program = new RunningApplication("--Lab:TestdbPassword=two words \r\n");
        await program.InitializeAsync();

        Assert.Equal("two words ", program.Services.GetRequiredService<TestdbOptions>().Sites[0].Access.Read().Password);
    }
}
