namespace DemoApp.Lab.Files;

/// <summary>Why a file cannot be written.</summary>
public enum DiskProblem
{
    Other,
    Full,
    ReadOnly,
    NotAllowed,
    InUse,
}

/// <summary>Classifies disk errors. .NET throws IOException for most of them, with the system's error code in HResult.</summary>
public static class DiskProblems
{
    /// <summary>On Windows, HResult is this prefix plus the Win32 error code. On Unix it is the errno.</summary>
    private const int WindowsFacility = unchecked((int)0x80070000);

    public static bool IsDiskError(Exception e) => e is IOException or UnauthorizedAccessException;

    public static DiskProblem Classify(Exception e) => e is UnauthorizedAccessException ? DiskProblem.NotAllowed
        : OperatingSystem.IsWindows() ? OnWindows(e.HResult) : OnUnix(e.HResult);

    /// <summary>Returns the system's error message without the path that .NET appends.</summary>
    public static string GetReason(Exception e)
    {
        var path = e.Message.IndexOf(" : '", StringComparison.Ordinal);
        return (path < 0 ? e.Message : e.Message[..path]).TrimEnd('.', ' ');
    }

    /// <summary>Returns the free space of a folder's disk, or <see cref="long.MaxValue"/> if the system does not report it.</summary>
    public static long GetFreeBytes(string folder)
    {
        try
        {
            return new DriveInfo(folder).AvailableFreeSpace;
        }
        catch (Exception e) when (e is ArgumentException || IsDiskError(e))
        {
            return long.MaxValue;
        }
    }

    private static DiskProblem OnWindows(int result) => result switch
    {
        WindowsFacility | 32 or WindowsFacility | 33 => DiskProblem.InUse,
        WindowsFacility | 39 or WindowsFacility | 112 => DiskProblem.Full,
        WindowsFacility | 19 => DiskProblem.ReadOnly,
        _ => DiskProblem.Other,
    };

    /// <summary>Two codes differ between Linux and macOS: EAGAIN is 11 or 35, and EDQUOT is 122 or 69.</summary>
    private static DiskProblem OnUnix(int error) => error switch
    {
        11 or 35 => DiskProblem.InUse,
        28 or 69 or 122 => DiskProblem.Full,
        30 => DiskProblem.ReadOnly,
        _ => DiskProblem.Other,
    };
}
