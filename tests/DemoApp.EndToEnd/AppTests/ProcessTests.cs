using System.Globalization;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Which processes <c>demoapp test</c> ends, and which it leaves alone.</summary>
public sealed class ProcessTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-processes-");
    private readonly AppTestCommand test = new();

    private string PidFile => Path.Combine(folder.FullName, "pid");

    private int Pid => int.Parse(File.ReadAllText(PidFile), CultureInfo.InvariantCulture);

    public void Dispose() => folder.Delete(true);

    [Fact]
    public async Task Command_OfATestThatIsKilled_EndsToo()
    {
        // A killed test cannot delete its temporary folder.
        test.Environment["TMPDIR"] = folder.FullName;
        using var process = test.Start("--", "sh", "-c", $"echo $$ >{PidFile}.new; mv {PidFile}.new {PidFile}; exec sleep 600");
        await Until.TrueAsync("the command has started", () => File.Exists(PidFile));
        Assert.True(IsRunning(Pid));

        process.Kill();

        await Until.TrueAsync("the command has ended", () => !IsRunning(Pid));
    }

    /// <summary>Bash makes such a child for <c>&gt; &gt;(tee log)</c>, and so does a container's script that ends with exec.</summary>
    [Fact]
    public async Task Child_ThatTheTestInherited_KeepsRunning()
    {
        var script = $"sleep 600 >/dev/null 2>&1 & echo $! >{PidFile}; exec \"$@\" test -- false";

        var answer = await Tool.RunAsync("sh", ["-c", script, "sh", .. AppTestCommand.Program]);

        Assert.Contains("The command exited with code 1", answer.Error, StringComparison.Ordinal);
        Assert.True(IsRunning(Pid));
        (await Tool.RunAsync("kill", [$"{Pid}"])).Succeeded();
    }

    [Theory]
    [InlineData("0 1")]
    [InlineData("1 1", "--env", "DOTNET_CLI_USE_MSBUILD_SERVER=1")]
    public async Task Command_StartsNoSharedMsBuildProcess_UnlessEnvAsksForIt(string values, params string[] options)
    {
        (test.Environment["DOTNET_CLI_USE_MSBUILD_SERVER"], test.Environment["MSBUILDDISABLENODEREUSE"]) = ("1", "0");

        var answer = await test.RunAsync([.. options, "--", "sh", "-c", "echo $DOTNET_CLI_USE_MSBUILD_SERVER $MSBUILDDISABLENODEREUSE"]);

        Assert.EndsWith($"| {values}\n", answer.Error, StringComparison.Ordinal);
    }

    private static bool IsRunning(int id)
    {
        try
        {
            return !File.ReadAllText($"/proc/{id}/stat").Contains(") Z ", StringComparison.Ordinal);
        }
        catch (IOException)
        {
            return false;
        }
    }
}
