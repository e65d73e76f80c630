using DemoApp.Composition;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class HelpTests
{
    private static readonly AppFolders Installed = new("/opt/demoapp", IsCheckout: false, "/home/anna/DemoApp");

    [Fact]
    public async Task Settings_AreAllNamed_WithDefaultAndRange_AndWithoutMarkdown()
    {
        var help = await GetHelpAsync("settings");

        Assert.All(SettingCatalog.All, setting => Assert.Contains($"\n  {setting.Name}\n", help, StringComparison.Ordinal));
        Assert.Matches(@"  Lab:Clusters\n {6}\S.*\n {6}Default: 2\. Allowed: 2 to 8\n", help);
        Assert.DoesNotMatch(@"`|\]\(|.{81}", help);
    }

    [Theory]
    [InlineData("")]
    [InlineData("drill")]
    [InlineData("check")]
    [InlineData("manifests")]
    [InlineData("board")]
    public async Task Help_FitsOneScreen(string topic)
    {
        var lines = (await GetHelpAsync(topic)).TrimEnd().ReplaceLineEndings("\n").Split('\n');

        Assert.InRange(lines.Length, 1, 24);
        Assert.All(lines, line => Assert.InRange(line.Length, 0, 80));
    }

    [Theory]
    [InlineData("drill")]
    [InlineData("test")]
    [InlineData("check")]
    [InlineData("manifests")]
    [InlineData("board")]
    public async Task Command_IsInTheOverview_AndHasItsOwnHelp(string command)
    {
        var overview = await CommandRun.RunAsync("--help");
        var byCommand = await CommandRun.RunAsync("help", command);
        var byFlag = await CommandRun.RunAsync(command, "--help");

        Assert.All([overview, byCommand, byFlag], run =>
        {
            Assert.Equal((0, null), (run.ExitCode, run.Start));
            Assert.Contains($"demoapp {command} ", run.Output, StringComparison.Ordinal);
        });
        Assert.Equal(byCommand.Output, byFlag.Output);
        Assert.Equal(byCommand.Output, (await CommandRun.RunAsync("-h", command)).Output);
        Assert.NotEqual(overview.Output, byFlag.Output);
    }

    [Fact]
    public async Task HelpSettings_ListsTheSettings() =>
        Assert.Contains("Testdb:Deadline", (await CommandRun.RunAsync("help", "settings")).Output, StringComparison.Ordinal);

    [Fact]
    public async Task Overview_NamesTheApiAndTheDataFolder() =>
        Assert.Matches($"(?s)/swagger.*Data is kept in {Installed.Data}", await GetHelpAsync(""));

    private static async Task<string> GetHelpAsync(string topic) => (await CommandRun.RunAsync(Installed, ["help", topic])).Output;
}
