using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace DemoApp.Common;

/// <summary>
/// Reads the process's limit of open file descriptors. At the limit the process can no longer accept or open a connection, or open a file.
/// </summary>
internal static class OpenFiles
{
    // RLIMIT_NOFILE has different values on Linux and on macOS and the BSDs.
    private const int NoFileOnLinux = 7, NoFileOnBsd = 8;

    /// <summary>The soft limit, which .NET raises to the hard limit at startup. It is null where there is none.</summary>
    public static long? Limit { get; } = ReadLimit();

    /// <summary>
    /// Estimates the share of the limit, from 0 to 1, that was in use when a socket was accepted. POSIX assigns the lowest free
    /// descriptor, so all descriptors below the socket's were open.
    /// </summary>
    public static double UsageAt(Socket accepted) =>
        Limit is { } limit ? accepted.SafeHandle.DangerousGetHandle() / (double)limit : 0;

    private static long? ReadLimit()
    {
        if (OperatingSystem.IsWindows())
        {
            return null;
        }
        try
        {
            var resource = OperatingSystem.IsLinux() ? NoFileOnLinux : NoFileOnBsd;
            if (GetLimit(resource, out var limit) != 0)
            {
                return null;
            }
            // RLIM_INFINITY is a very large number.
            return limit.Soft is > 0 and < int.MaxValue ? (long)limit.Soft : null;
        }
        catch (EntryPointNotFoundException)
        {
            return null;
        }
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetLimit(int resource, out ResourceLimit limit);

    [StructLayout(LayoutKind.Sequential)]
    private struct ResourceLimit
    {
        public nuint Soft;
        public nuint Hard;
    }
}
