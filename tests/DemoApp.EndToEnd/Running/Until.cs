using System.Diagnostics;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>Waits for what is observed, and says what it saw last when it never came.</summary>
internal static class Until
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LongestBetween = TimeSpan.FromMilliseconds(300);

    public static async Task<T> SeenAsync<T>(string what, Func<Task<T>> observe, Func<T, bool> holds, TimeSpan? patience = null)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var before = clock.Elapsed;
            var seen = await observe();
            if (holds(seen))
            {
                return seen;
            }
            if (clock.Elapsed > (patience ?? Patience))
            {
                Assert.Fail($"Not seen within {(patience ?? Patience).TotalSeconds:0} s: {what}. Last seen: {seen}");
            }
            // A look by kubectl starts a process. One after another, they would take a whole core from the program they wait for.
            var pause = TimeSpan.FromTicks(Math.Clamp((clock.Elapsed - before).Ticks, Between.Ticks, LongestBetween.Ticks));
            await Task.Delay(pause, TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    public static Task TrueAsync(string what, Func<bool> holds, Func<string>? seen = null, TimeSpan? patience = null) =>
        SeenAsync(what, () => Task.FromResult((Holds: holds(), Seen: seen?.Invoke())), now => now.Holds, patience);
}
