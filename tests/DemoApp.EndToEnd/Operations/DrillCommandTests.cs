using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Starts <c>demoapp drill</c> as a process. <see cref="DrillTests"/> lets it resume a drill.</summary>
public sealed class DrillCommandTests
{
    [Theory]
    [InlineData("from 1 to 8.", "drill", "9")]
    [InlineData("only in the lab", "drill", "--redis", "127.0.0.1:1")]
    public async Task Drill_ThatCannotRun_EndsWithTheReason(string reason, params string[] arguments)
    {
        await using var program = DemoProgram.Launch("0.05", arguments);

        Assert.Equal(1, await program.ExitAsync());
        Assert.Contains(reason, program.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"format":1,"best":{"3":65},"last":null}""", 0, "best time 1 min 5 s")]
    [InlineData("{ damaged", 1, "drills are not saved until it is removed")]
    public async Task List_ShowsTheBestTimes_OrWhyTheyCannotBeRead(string stored, int exitCode, string text)
    {
        var folder = Directory.CreateTempSubdirectory("demoapp-drills-");
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "drills.json"), stored, TestContext.Current.CancellationToken);
        await using var program = DemoProgram.Launch("0.05", "drill", "--list", $"--Lab:DataDirectory={folder.FullName}");

        Assert.Equal(exitCode, await program.ExitAsync());
        Assert.Contains(text, program.Output, StringComparison.Ordinal);
        folder.Delete(recursive: true);
    }

    [Theory]
    [FullTier("The command waits 15 s for a broken lab to become healthy.")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Drill_ResetsTheLabFirst_OnlyIfItWasLeftChanged(bool isChanged)
    {
        await using var before = await DemoProgram.StartAsync();
        if (isChanged)
        {
            await before.DoAsync("""{"kind":"route","service":"group"}""");
        }
        await before.InterruptAsync();

        await using var program = DemoProgram.Launch("0.05", "drill", "3", $"--Lab:DataDirectory={before.DataDirectory}");
        await Until.TrueAsync("the alert", () => program.Output.Contains("ALERT", StringComparison.Ordinal), () => program.Output);

        Assert.Equal(isChanged, program.Output.Contains("so it is reset first", StringComparison.Ordinal));
        Assert.Equal(0, await program.InterruptAsync());
    }
}
