using System.Diagnostics;
using DemoApp.Common;
using DemoApp.Tester.Processes;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class StartInfoTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp with spaces ");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task ShellCommand_WithQuotes_RunsAsTyped() =>
        Assert.Equal(["two words"], await RunAsync(StartInfo.ForShell($"\"{WriteEchoScript()}\" \"two words\"")));

    [Fact]
    public async Task Script_WithSpacesInItsPathAndArgument_GetsTheArgument() =>
        Assert.Equal(["two words"], await RunAsync(StartInfo.ForApplication([WriteEchoScript(), "two words"])));

    /// <summary>Release d92e77fa ran every command in cmd.</summary>
    [Theory]
    [InlineData("one", "cd /d {folder} && print one")]
    [InlineData("one", "echo", "one")]
    [InlineData("two words", "cd", "/d", "{folder}", "&&", "print", "two words")]
    [InlineData("Windows_NT", "{script}", "%OS%")]
    [InlineData("one", "hostname", ">NUL", "&", "{script}", "one")]
    public async Task Command_ThatRanInCmd_StillRuns(string output, params string[] command)
    {
        Assert.SkipUnless(OperatingSystem.IsWindows(), "Needs Windows or Wine.");
        var script = WriteEchoScript();
        var path = command.Length == 1 ? $"\"{folder.FullName}\"" : folder.FullName;
        string[] words = [.. command.Select(word =>
            word.Replace("{folder}", path, StringComparison.Ordinal).Replace("{script}", script, StringComparison.Ordinal))];

        Assert.Equal([output], await RunAsync(StartInfo.ForApplication(words)));
    }

    [Fact]
    public async Task Program_ThatIsMissing_IsNamed()
    {
        var error = await Assert.ThrowsAsync<AppTestException>(() => RunAsync(StartInfo.ForProgram(["no-such-program"])));
        Assert.StartsWith("Cannot start 'no-such-program': ", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Command_OnWindows_IsFoundWithTheExtensionsOfPathext()
    {
        File.WriteAllText(PathOf("az.cmd"), "");
        var path = $"{PathOf("missing")};{folder.FullName}";
        Assert.Equal(PathOf("az.cmd"), ProgramPath.FindOnWindows("az", path, ".exe;.cmd"));
        Assert.Equal(PathOf("az.cmd"), ProgramPath.FindOnWindows(PathOf("az"), "", null));
        Assert.Equal("az", ProgramPath.FindOnWindows("az", path, ".exe"));
    }

    private static async Task<string[]> RunAsync(ProcessStartInfo start)
    {
        await using var process = new ChildProcess(start, [], adoptsOrphans: false, TimeProvider.System);
        await Until.TrueAsync("the command has printed and exited", () => process.ExitCode is not null && process.GetOutput() is not []);
        return await process.ReadOutputAsync();
    }

    /// <returns>The script's path without an extension, as people type <c>npm</c>.</returns>
    private string WriteEchoScript()
    {
        var script = PathOf("print");
        if (OperatingSystem.IsWindows())
        {
            File.WriteAllText($"{script}.cmd", "@echo %~1\r\n");
        }
        else
        {
            File.CreateSymbolicLink(script, "/bin/echo");
        }
        return script;
    }

    private string PathOf(string name) => Path.Combine(folder.FullName, name);
}
