using System.Collections.Concurrent;
using Xunit;
using Xunit.Sdk;

namespace DemoApp.Testing;

/// <summary>
/// Remembers the fixtures that have failed in this run, so that their remaining tests fail at once. xunit does that only for the start of
/// one class's or collection's fixture, and not for one that each test starts, that starts late, or that breaks between two tests.
/// </summary>
internal static class FailedFixtures
{
    private static readonly ConcurrentDictionary<string, (string Test, Exception Error)> Failures = new(StringComparer.Ordinal);

    /// <summary>Starts or resets a fixture, unless it has failed before.</summary>
    /// <param name="fixture">Its name, with every setting that may decide whether it works.</param>
    public static async Task<T> GuardAsync<T>(string fixture, Func<Task<T>> prepare)
    {
        ThrowIfFailed(fixture);
        try
        {
            return await prepare();
        }
        catch (Exception error) when (error is not SkipException)
        {
            Failures.TryAdd(fixture, (TestContext.Current.Test?.TestDisplayName ?? "the setup of a class", error));
            throw;
        }
    }

    /// <inheritdoc cref="GuardAsync{T}"/>
    public static Task GuardAsync(string fixture, Func<Task> prepare) => GuardAsync(fixture, async () =>
    {
        await prepare();
        return true;
    });

    public static void ThrowIfFailed(string fixture)
    {
        if (Failures.TryGetValue(fixture, out var first))
        {
            throw new InvalidOperationException($"{fixture} has already failed in {first.Test}: {first.Error.Message}", first.Error);
        }
    }
}
