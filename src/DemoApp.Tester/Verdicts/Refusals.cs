using System.Text.RegularExpressions;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Finds the commands that the server does not run at all, and tells a client's probe from what the application needs.</summary>
internal static partial class Refusals
{
    /// <summary>A command that is refused more often is no probe.</summary>
    private const int MaxProbes = 4;

    /// <summary>How long a client may take after a probe to go on with its work.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(2);

    public static bool IsRefused(Exchange exchange) => exchange.Error is { } error && Refusal().IsMatch(error);

    /// <summary>Returns the command without its key, or with its subcommand.</summary>
    public static string GetName(Exchange refused) =>
        refused.Activity.Kind == ActivityKind.Housekeeping ? $"{refused.Activity}" : refused.Activity.Command;

    /// <summary>Returns a refusal that the application evidently depends on; null if there is none, or none yet.</summary>
    /// <param name="exchanges">In the order in which they were sent.</param>
    public static Exchange? FindFatal(IReadOnlyList<Exchange> exchanges, TimeSpan now) => exchanges.Where(IsRefused)
        .GroupBy(one => one.Activity.Command)
        .FirstOrDefault(same => same.Key is "SELECT" || (same.First().Activity.Kind != ActivityKind.Housekeeping
            && (same.Sum(one => one.Count) > MaxProbes || same.Any(one => !MayBeProbe(one, exchanges, now)))))?.First();

    /// <summary>A probe comes before a connection's work, and that work follows.</summary>
    private static bool MayBeProbe(Exchange refused, IEnumerable<Exchange> exchanges, TimeSpan now) => exchanges.FirstOrDefault(
            one => one.Connection == refused.Connection && one is { Error: null, Activity.Kind: not ActivityKind.Housekeeping }) is { } work
        ? work.SentAt > refused.SentAt : now - refused.SentAt < ProbeTimeout;

    /// <summary>RESP has no code for these errors but ERR, so clients also recognise them by their text.</summary>
    [GeneratedRegex(
        "^NO(PERM|AUTH|PROTO) |^WRONGPASS |unknown (redis |sub)?command|is not supported|DB index is out of range|cluster support disabled",
        RegexOptions.IgnoreCase)]
    private static partial Regex Refusal();
}
