using System.Runtime.InteropServices;

namespace DemoApp.Testing;

/// <summary>The signals that freeze and thaw a process. .NET has no name for SIGSTOP, and Linux numbers both unlike macOS.</summary>
internal static class Signals
{
    public static PosixSignal Stop => (PosixSignal)(OperatingSystem.IsLinux() ? 19 : 17);

    public static PosixSignal Continue => (PosixSignal)(OperatingSystem.IsLinux() ? 18 : 19);
}
