using System.Diagnostics.CodeAnalysis;
using Xunit;

namespace DemoApp.Testing;

internal static class MissingTool
{
    /// <summary>
    /// Skips the test, or fails it with CI=true. A fixture must not call this while it starts, because its tests would fail.
    /// </summary>
    [DoesNotReturn]
    public static void Skip(string reason)
    {
        Assert.False(Environment.GetEnvironmentVariable("CI") == "true", $"{reason}; with CI=true no test may skip.");
        Assert.Skip(reason);
    }
}
