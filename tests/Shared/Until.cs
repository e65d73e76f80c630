using System.Collections;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Xunit;
using Xunit.Sdk;

namespace DemoApp.Testing;

/// <summary>Polls until a condition holds. If it never does, the test fails with what was seen last.</summary>
internal static class Until
{
    /// <summary>Only guards against hangs, so it is far longer than a busy machine needs.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private static readonly WaitLimits Limits = new(Timeout);
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMilliseconds(300);

    /// <summary>Returns the first observation for which the condition holds.</summary>
    [OverloadResolutionPriority(1)]
    public static Task<T> SeenAsync<T>(string what, Func<Task<T>> observe, Func<T, bool> holds, TimeSpan? timeout = null) =>
        PollAsync(what, observe, holds, last => last, timeout);

    public static Task<T> SeenAsync<T>(string what, Func<T> observe, Func<T, bool> holds, TimeSpan? timeout = null) =>
        SeenAsync(what, () => Task.FromResult(observe()), holds, timeout);

    /// <param name="seen">Returns what the condition reads. Without it, a failure quotes the condition.</param>
    public static Task TrueAsync(
        string what, Func<Task<bool>> holds, Func<object?>? seen = null, TimeSpan? timeout = null,
        [CallerArgumentExpression(nameof(holds))] string source = "") =>
        PollAsync(what, holds, isTrue => isTrue, _ => seen is null ? $"false from {source}" : seen(), timeout);

    public static Task TrueAsync(
        string what, Func<bool> holds, Func<object?>? seen = null, TimeSpan? timeout = null,
        [CallerArgumentExpression(nameof(holds))] string source = "") =>
        TrueAsync(what, () => Task.FromResult(holds()), seen, timeout, source);

    /// <summary>Waits for a task without polling. A bare timeout would not say how far the task has come.</summary>
    public static async Task<T> EndedAsync<T>(string what, Task<T> task, Func<object?> seen, TimeSpan? timeout = null)
    {
        try
        {
            return await task.WaitAsync(timeout ?? Limits.Get(what), TestContext.Current.CancellationToken);
        }
        catch (TimeoutException) when (!task.IsFaulted)
        {
            throw CreateFailure(what, timeout, seen());
        }
    }

    private static FailException CreateFailure(string what, TimeSpan? timeout, object? seen)
    {
        var test = TestContext.Current.Test?.TestDisplayName ?? "the setup of a class";
        var problem = timeout is { } own ? WaitLimits.Describe(what, own) : Limits.RecordTimeout(what, test);
        return FailException.ForFailure($"{problem} Last seen: {Format(seen)}");
    }

    private static async Task<T> PollAsync<T>(
        string what, Func<Task<T>> observe, Func<T, bool> holds, Func<T, object?> describe, TimeSpan? timeout)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var before = clock.Elapsed;
            var last = await observe();
            if (holds(last))
            {
                return last;
            }
            if (clock.Elapsed > (timeout ?? Limits.Get(what)))
            {
                throw CreateFailure(what, timeout, describe(last));
            }
            // A poll by kubectl starts a process. Without a pause of the same length, the polls would take a whole core.
            var pause = TimeSpan.FromTicks(Math.Clamp((clock.Elapsed - before).Ticks, MinPause.Ticks, MaxPause.Ticks));
            await Task.Delay(pause, TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    private static string Format(object? value) => value switch
    {
        null => "null",
        string text => text,
        JsonNode json => json.ToJsonString(),
        ITuple tuple => $"({string.Join(", ", Enumerable.Range(0, tuple.Length).Select(index => Format(tuple[index])))})",
        IEnumerable items => $"[{string.Join(", ", items.Cast<object?>().Select(Format))}]",
        _ => $"{value}",
    };
}
