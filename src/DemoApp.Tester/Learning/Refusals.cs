using System.Text.RegularExpressions;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>The rules for errors from a healthy server. They tell a client's probe from what the application needs.</summary>
internal static partial class Refusals
{
    /// <summary>A command that fails more often is no probe.</summary>
    private const int MaxProbes = 4;

    /// <summary>How long a client may take after a probe to go on with its work.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Whether the server does not run this command at all.</summary>
    public static bool IsRefused(Exchange exchange) => Refusal().IsMatch(exchange.Error ?? "");

    /// <summary>Returns the command without its key, or with its subcommand.</summary>
    public static string GetName(Exchange refused) => refused.IsWork ? refused.Activity.Command : $"{refused.Activity}";

    /// <summary>Returns a refusal that the application evidently depends on; null if there is none, or none yet.</summary>
    /// <param name="exchanges">In the order in which they were sent.</param>
    public static Exchange? FindFatal(IReadOnlyList<Exchange> exchanges, TimeSpan now)
    {
        foreach (var refusals in exchanges.Where(IsRefused).GroupBy(refused => refused.Activity.Command))
        {
            var first = refusals.First();
            if (refusals.Key is "SELECT" || (first.IsWork && !AreProbes(refusals, exchanges, now)))
            {
                return first;
            }
        }
        return null;
    }

    /// <summary>Returns the last attempt of a blocking read or of recurring work that has always failed.</summary>
    /// <remarks>A client that retries without a pause nearly always has an attempt under way, which is no success.</remarks>
    public static Exchange? FindAlwaysFailing(IEnumerable<Exchange> exchanges, TimeSpan now) => exchanges
        .Where(exchange => !exchange.IsOpen || now - exchange.SentAt >= Expectation.MinBlock)
        .Where(exchange => exchange.IsWork && !IsRefused(exchange)).GroupBy(exchange => exchange.Activity)
        .Where(work => work.All(HasFailed))
        .FirstOrDefault(work => work.Key.Kind == ActivityKind.BlockingRead || work.Count() > MaxProbes || new Rhythm(work).Rounds.Count > 2)
        ?.Last();

    /// <summary>Finds an error after which the client sent nothing on its connection, unless it was for an optional probe.</summary>
    public static Exchange? FindLastError(IEnumerable<Exchange> exchanges) => FindLastErrors(exchanges).LastOrDefault();

    /// <summary>Finds a refused part of a handshake after which the application has done no work for some time.</summary>
    /// <returns>The last such refusal, and whether the application evidently cannot do without it.</returns>
    public static (Exchange Refused, bool IsFatal)? FindObstacle(IReadOnlyList<Exchange> exchanges, TimeSpan now)
    {
        var hasWorked = exchanges.Any(exchange => exchange is { IsWork: true, WasApplied: true });
        if (hasWorked || FindLastErrors(exchanges) is not [.., var last] errors)
        {
            return null;
        }
        // On a connection that went on, the same refusal was only a probe.
        var stuck = errors.Where(error => error.Activity == last.Activity).Select(error => error.Connection).ToHashSet();
        var attempts = exchanges
            .Where(exchange => stuck.Contains(exchange.Connection) && exchange.Activity == last.Activity && IsRefused(exchange)).ToList();
        if (attempts is [] || now - attempts[0].SentAt < ProbeTimeout)
        {
            return null;
        }
        var isRepeated = attempts.Count > 2 && last.SentAt - attempts[0].SentAt >= ProbeTimeout;
        return (last, isRepeated);
    }

    /// <summary>A command that still waits for its reply counts, because the log may be read in the middle of a handshake.</summary>
    private static List<Exchange> FindLastErrors(IEnumerable<Exchange> exchanges) =>
    [
        .. exchanges.Where(exchange => exchange.IsOpen || exchange.RepliedAt is not null)
            .Where(exchange => $"{exchange.Activity}" is not ("QUIT" or "CLIENT SETINFO" or "CLIENT MAINT_NOTIFICATIONS"))
            .Where(exchange => !exchange.IsConfigProbe)
            .GroupBy(exchange => exchange.Connection).Select(connection => connection.Last())
            .Where(last => last.Error is not null),
    ];

    private static bool HasFailed(Exchange exchange) =>
        exchange.Error is { } error ? !NothingToDo().IsMatch(error) : exchange is { RepliedAt: null, IsEndedByClient: true };

    private static bool AreProbes(IEnumerable<Exchange> refusals, IEnumerable<Exchange> exchanges, TimeSpan now) =>
        refusals.Sum(refused => refused.Count) <= MaxProbes && refusals.All(refused => PrecedesWork(refused, exchanges, now));

    /// <summary>A probe comes before a connection's work, and that work follows.</summary>
    private static bool PrecedesWork(Exchange refused, IEnumerable<Exchange> exchanges, TimeSpan now)
    {
        var work = exchanges.FirstOrDefault(other => other.Connection == refused.Connection && other is { Error: null, IsWork: true });
        return work is null ? now - refused.SentAt < ProbeTimeout : work.SentAt > refused.SentAt;
    }

    /// <summary>RESP has no code for these errors but ERR, so clients also recognise them by their text.</summary>
    [GeneratedRegex(
        "^NO(PERM|AUTH|PROTO) |^WRONGPASS |unknown (redis |sub)?command|is not supported|DB index is out of range|cluster support disabled",
        RegexOptions.IgnoreCase)]
    private static partial Regex Refusal();

    /// <summary>Sound applications get these all the time: they create what exists, or rename what does not.</summary>
    [GeneratedRegex("^BUSYGROUP |exists|no such key$", RegexOptions.IgnoreCase)]
    private static partial Regex NothingToDo();
}
