using DemoApp.Lab.Files;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Turns a disk error into a message that says why the data directory cannot be used and what to do.</summary>
internal static class DirectoryProblem
{
    private const string Alternative = "set Lab:DataDirectory to another folder";

    public static LabConfigurationException ToException(string directory, Exception e)
    {
        var problem = DiskProblems.Classify(e) switch
        {
            DiskProblem.InUse => $"is in use by another program. Stop that one, or {Alternative}.",
            DiskProblem.Full => $"is on a disk that is full. Free some space, or {Alternative}.",
            DiskProblem.ReadOnly => $"is read-only. Make its disk writable, or {Alternative}.",
            DiskProblem.NotAllowed => $"cannot be written by {Environment.UserName}: {DiskProblems.GetReason(e)}. Change its owner or "
                + $"permissions, or {Alternative}.",
            _ => $"cannot be written: {DiskProblems.GetReason(e)}. Fix that, or {Alternative}.",
        };
        return new($"Lab:DataDirectory {directory} {problem}", e);
    }
}
