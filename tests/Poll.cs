using System.Diagnostics;
using Xunit;

namespace DemoApp.Testing;

/// <summary>Waits for a named condition, so that one that never holds fails its test instead of hanging the run.</summary>
internal static class Poll
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    public static async Task UntilAsync(string what, Func<Task<bool>> holds)
    {
        var clock = Stopwatch.StartNew();
        while (!await holds())
        {
            Assert.True(clock.Elapsed < Timeout, $"Not seen within {Timeout.TotalSeconds:0} s: {what}.");
            await Task.Delay(Interval, TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    public static Task UntilAsync(string what, Func<bool> holds) => UntilAsync(what, () => Task.FromResult(holds()));
}
