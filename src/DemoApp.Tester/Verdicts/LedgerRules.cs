using DemoApp.Tester.Learning;

namespace DemoApp.Tester.Verdicts;

/// <summary>Holds what Redis got against the ledger: by <c>{id}</c> where a write has one, and otherwise by its total.</summary>
internal sealed class LedgerRules
{
    private readonly Observation seen;
    private readonly List<TokenRules> urls;

    /// <param name="backAfter">See <see cref="RecoveryStatus.BackAfter"/>.</param>
    public LedgerRules(Observation seen, TimeSpan? backAfter)
    {
        this.seen = seen;
        var judgedUntil = seen.ReturnedAt + new[] { backAfter + Expectation.MinStreak, seen.BackWithin }.Min()!.Value;
        urls = [.. seen.Baseline.Urls.Where(url => url.WritesTokens).Select(url => new TokenRules(seen, url, judgedUntil))];
        var counted = seen.Baseline.Ledger.Entries.GroupBy(entry => entry.Write).Where(ofWrite => ofWrite.Any(entry => entry.IsCounted));
        Totals = [.. counted.Select(ofWrite => new TotalRules(seen, ofWrite))];
    }

    public IReadOnlyList<TotalRules> Totals { get; }

    public bool IsBalanced => urls.TrueForAll(url => url.IsBalanced) && Totals.All(total => total.IsBalanced);

    /// <summary>Whether only the latest requests leave a total open. Their writes can hide a small loss, so they must pause.</summary>
    public bool NeedsPause =>
        seen.PausedAt is null && Totals.Any(total => !total.IsBalanced) && Totals.All(total => total.Missing == 0) && !FindLost().Any();

    public static string CountLost(int count) => count == 1 ? "1 accepted write was lost" : $"{count} accepted writes were lost";

    public IEnumerable<string> FindLost() => urls.Select(url => url.FindLost()).OfType<string>();

    public IEnumerable<Remark?> FindRemarks() =>
    [
        FindLost().Any() ? null : FindMissing(),
        .. urls.SelectMany(url => url.FindCosts()),
        Totals.Select(total => total.FindSurplus()).FirstOrDefault(surplus => surplus is not null),
    ];

    /// <summary>One lost request usually misses all of its writes, so one shortfall stands for the others.</summary>
    private Doubt? FindMissing() =>
        urls.Select(url => url.FindMissing()).OfType<Doubt>().FirstOrDefault() ?? Totals.MaxBy(total => total.Missing)?.FindMissing();
}
