using System.Runtime.CompilerServices;
using DemoApp.Redis;

namespace DemoApp.Tests.Redis;

/// <summary>Waits for what is observed, not for time to pass.</summary>
internal static class Observing
{
    public static Task UntilAsync(
        this TestdbMonitor monitor, Func<bool> holds, [CallerArgumentExpression(nameof(holds))] string source = "") =>
        Until.TrueAsync(source, holds, () => monitor["site-a"]);
}
