using DemoApp.Cli;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class HelpTests
{
    private static readonly AppFolders Installed = new("/opt/demoapp", IsCheckout: false, "/home/anna/DemoApp");

    [Fact]
    public void Help_NamesEverySetting_WithItsDefault_AndWithoutMarkdown()
    {
        var help = Help.GetText(Installed);

        Assert.All(SettingNames.Read(), name => Assert.Contains(name.Split(':')[^1], help, StringComparison.Ordinal));
        Assert.Contains("  Testdb:Deadline   (00:00:01)\n      how long a page waits for testdb, retries included\n", help, StringComparison.Ordinal);
        Assert.DoesNotContain('`', help);
        Assert.DoesNotContain("](", help, StringComparison.Ordinal);
        Assert.All(help.Split('\n'), line => Assert.True(line.Length <= 160, line));
    }

    [Fact]
    public void Help_NamesTheDataFolderAndTheCommands()
    {
        var help = Help.GetText(Installed);

        Assert.Contains($"Data is kept in {Installed.Data}\n", help, StringComparison.Ordinal);
        Assert.Contains("demoapp manifests [DIR]", help, StringComparison.Ordinal);
        Assert.Contains("demoapp --room", help, StringComparison.Ordinal);
    }
}
