using System.Runtime.InteropServices;

namespace DemoApp.Testing;

/// <summary>Signals by their numbers. .NET has no name for SIGSTOP, and Linux numbers it and SIGCONT unlike macOS.</summary>
internal static class Signals
{
    /// <summary>The analyzers refuse its name in code that also compiles for Windows.</summary>
    public const PosixSignal Kill = (PosixSignal)9;

    public static PosixSignal Stop => (PosixSignal)(OperatingSystem.IsLinux() ? 19 : 17);

    public static PosixSignal Continue => (PosixSignal)(OperatingSystem.IsLinux() ? 18 : 19);
}
