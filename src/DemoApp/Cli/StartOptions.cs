using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>What a host is built from.</summary>
/// <param name="Settings">The arguments that go to the configuration.</param>
/// <param name="Room">Whether <c>--room</c> was given.</param>
internal sealed record StartOptions(AppFolders Folders, IReadOnlyList<string> Settings, bool Room)
{
    /// <summary>A host that never listens does not need its port to be free.</summary>
    public bool WillListen { get; init; } = true;
}
