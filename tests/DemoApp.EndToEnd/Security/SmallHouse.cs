using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Security;

/// <summary>A program with as few files as some containers allow.</summary>
public sealed class SmallHouse : IAsyncDisposable
{
    public const int Files = 1024;
    private DemoProgram? program;

    /// <summary>Tests call this, because a missing prlimit skips a test but fails a fixture.</summary>
    internal async Task<DemoProgram> StartOnceAsync() =>
        program ??= await DemoProgram.LaunchWithin([PathTools.Find("prlimit"), $"--nofile={Files}:{Files}"], "--Lab:Pace=0.1")
            .WhenHealthyAsync();

    public ValueTask DisposeAsync() => program?.DisposeAsync() ?? ValueTask.CompletedTask;
}
