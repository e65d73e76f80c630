namespace DemoApp.Testing;

/// <summary>
/// Replaces the users' limits of one second for a program that runs inside the test process. Such programs share a heap and a thread pool,
/// so another test's work would otherwise look like an outage. A test that waits for a 504 waits this long, so the limits are no higher.
/// </summary>
internal static class GenerousLimits
{
    /// <summary>These come first on a command line, so that a test of timeouts can set its own.</summary>
    public static string[] Arguments => ["--Testdb:Deadline=4s", "--Testdb:ProbeLimit=4s"];
}
