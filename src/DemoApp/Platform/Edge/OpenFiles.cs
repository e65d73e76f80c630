using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace DemoApp.Platform.Edge;

/// <summary>
/// How many files, sockets included, the process may have open, and how near it is to that. Past the limit nothing can be accepted,
/// connected or read any more, by anyone.
/// </summary>
internal static class OpenFiles
{
    private const int LinuxNumber = 7, OtherUnixNumber = 8;

    /// <summary>Null: the system has no such limit. .NET has raised it to the highest that is allowed.</summary>
    public static long? Limit { get; } = Read();

    /// <summary>
    /// The share of the limit that was in use when a socket was accepted, 0 to 1. POSIX gives a new file the lowest free number, so the
    /// number says how many are open, without counting them.
    /// </summary>
    public static double ShareAt(Socket accepted) =>
        Limit is { } limit ? accepted.SafeHandle.DangerousGetHandle() / (double)limit : 0;

    private static long? Read()
    {
        if (OperatingSystem.IsWindows())
        {
            return null;
        }
        try
        {
            var read = GetLimit(OperatingSystem.IsLinux() ? LinuxNumber : OtherUnixNumber, out var limit) == 0;
            // "Unlimited" is a number beyond all others.
            return read && limit.Current is > 0 and < int.MaxValue ? (long)limit.Current : null;
        }
        catch (EntryPointNotFoundException)
        {
            return null;
        }
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetLimit(int resource, out Range range);

    [StructLayout(LayoutKind.Sequential)]
    private struct Range
    {
        public nuint Current;
        public nuint Most;
    }
}
