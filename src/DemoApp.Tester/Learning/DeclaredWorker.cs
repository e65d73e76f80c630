namespace DemoApp.Tester.Learning;

/// <summary>What the first start of a <c>--worker</c> has shown.</summary>
/// <param name="StartTime">The time from the start of its process to its first fetch.</param>
/// <param name="HasOwnPort">Whether its commands can be told from all others by the port on which they arrive.</param>
internal sealed record DeclaredWorker(int Number, TimeSpan StartTime, bool HasOwnPort)
{
    public static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(1);

    /// <summary>Whether that work may have to wait while this worker restarts.</summary>
    public bool MayDo(Expectation expected) => !HasOwnPort || expected.AcceptsSender(Number);
}
