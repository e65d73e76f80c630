using DemoApp.Lab.Hosting.Nodes;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting.Nodes;

public sealed class RunningNodesTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-running-");

    public RunningNodesTests()
    {
        foreach (var pod in (string[])["a-0", "a-1", "a-2"])
        {
            folder.CreateSubdirectory(pod);
        }
    }

    private string Path => System.IO.Path.Combine(folder.FullName, "running");

    [Fact]
    public void Record_WhileTestdbIsServed_HasThePodThatServesFirst()
    {
        var nodes = new RunningNodes(Path);
        nodes.Started("a-0");
        nodes.Started("a-1");
        Assert.Empty(new RunningNodes(Path).Read());

        nodes.Serves("a-1");
        nodes.Started("a-2");
        Assert.Equal(["a-1", "a-0", "a-2"], new RunningNodes(Path).Read());

        nodes.Ends("a-0");
        Assert.Equal(["a-1", "a-2"], new RunningNodes(Path).Read());
    }

    [Fact]
    public void Record_OfADatabaseThatEnds_IsGoneBeforeIt()
    {
        var nodes = new RunningNodes(Path);
        nodes.Serves("a-0");
        nodes.Ends("a-0");
        Assert.Empty(new RunningNodes(Path).Read());

        nodes.Serves("a-1");
        nodes.ServesNoMore();
        nodes.Started("a-0");
        Assert.Empty(new RunningNodes(Path).Read());
    }

    [Fact]
    public void Record_WhoseFolderWasDeleted_IsWrittenAgain()
    {
        var nodes = new RunningNodes(Path);
        nodes.Serves("a-1");
        folder.Delete(recursive: true);

        nodes.Started("a-0");

        Assert.Equal(["a-1", "a-0"], File.ReadAllLines(Path));
    }

    [Theory]
    [InlineData("a-0\na-\u00011\n")]
    [InlineData("\n")]
    [InlineData("a-0\n..\n")]
    [InlineData("\0\0\0")]
    public void Record_Damaged_StartsNothing(string content)
    {
        File.WriteAllText(Path, content);
        Assert.Empty(new RunningNodes(Path).Read());
    }

    public void Dispose() => folder.Delete(recursive: true);
}
