using System.Net;
using DemoApp.Platform.Edge;

namespace DemoApp.Auth;

/// <summary>Counts wrong passcodes by client: after ten within a minute, that client waits. Others are not affected.</summary>
/// <remarks>
/// The framework's limiters do not fit: they cannot return a permit (<see cref="Forgive"/>), limit the number of partitions, or say how
/// much of a window is left for Retry-After.
/// </remarks>
internal sealed class GuessLimit(TimeProvider time)
{
    private const int Allowed = 10;

    /// <summary>Beyond it the clients that are new share one count: a flood of addresses finds no more room for guesses than one.</summary>
    private const int Remembered = 10_000;
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ForgetEvery = TimeSpan.FromSeconds(1);
    private readonly Lock gate = new();
    private readonly Dictionary<IPAddress, (int Wrong, DateTimeOffset Until)> guesses = [];
    private DateTimeOffset nextForgetting;

    /// <returns>How long this client must wait; null: it may try.</returns>
    public TimeSpan? MustWait(IPAddress? address)
    {
        lock (gate)
        {
            return WaitLocked(KeyLocked(address));
        }
    }

    /// <summary>
    /// Takes the guess, right or wrong, in one step: of many at once no more are looked at than of one after the other, and one that must
    /// wait learns nothing.
    /// </summary>
    /// <returns>How long this client must wait; null: the guess counts.</returns>
    public TimeSpan? Take(IPAddress? address, bool right)
    {
        lock (gate)
        {
            var key = KeyLocked(address);
            if (WaitLocked(key) is { } wait)
            {
                return wait;
            }
            if (!right)
            {
                var (now, known) = (time.GetUtcNow(), guesses.GetValueOrDefault(key));
                guesses[key] = known.Until > now ? (known.Wrong + 1, known.Until) : (1, now + Window);
            }
            return null;
        }
    }

    /// <summary>What was taken for a wrong guess was none.</summary>
    public void Forgive(IPAddress? address)
    {
        lock (gate)
        {
            var key = KeyLocked(address);
            if (guesses.TryGetValue(key, out var known) && known.Wrong > 0)
            {
                guesses[key] = (known.Wrong - 1, known.Until);
            }
        }
    }

    private TimeSpan? WaitLocked(IPAddress key) =>
        guesses.TryGetValue(key, out var known) && known.Wrong >= Allowed && known.Until - time.GetUtcNow() is { Ticks: > 0 } left
            ? left : null;

    private IPAddress KeyLocked(IPAddress? address)
    {
        var key = ClientAddress.Client(address);
        if (guesses.Count < Remembered || guesses.ContainsKey(key))
        {
            return key;
        }
        var now = time.GetUtcNow();
        if (now >= nextForgetting)
        {
            nextForgetting = now + ForgetEvery;
            foreach (var old in guesses.Where(guess => guess.Value.Until <= now).Select(guess => guess.Key).ToList())
            {
                guesses.Remove(old);
            }
        }
        return guesses.Count < Remembered ? key : IPAddress.Any;
    }
}
