using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rule that ids which stay in Redis while it is healthy are still there at the end of a scenario.</summary>
internal sealed class ReadBackRules(Observation seen)
{
    private readonly List<Finding> missing = [.. seen.Reading.Findings.Where(finding => finding.IsMissing)];

    /// <summary>Whether another reading would not change the verdict.</summary>
    /// <param name="isRepeated">Whether an earlier reading confirms this one.</param>
    public bool IsFinal(bool isRepeated) =>
        missing is [] || seen.ExitCode is not null || (isRepeated && new RecoveryStatus(seen.WithoutStalls()).IsOverdue);

    public IEnumerable<(string Problem, string? Advice)> FindLost() => missing.Where(IsLost).Select(finding => finding.Placement)
        .GroupBy(placement => (Write: $"{placement.Removal!.Write!.Activity}", placement.Removal.Kind))
        .Select(alike => (DescribeLost(alike.Key.Write, alike.Key.Kind, [.. alike]), (string?)Advise(alike.Key.Write, [.. alike])));

    public IEnumerable<Doubt> FindDoubts() => missing.Where(finding => !IsLost(finding))
        .GroupBy(finding => (Write: finding.Placement.Removal?.Write?.Activity.ToString(), finding.Obstacle), finding => finding.Placement)
        .Select(alike => DescribeDoubt(alike.Key.Write, alike.Key.Obstacle, [.. alike]));

    private static bool IsLost(Finding finding) =>
        finding is { Obstacle: null, Placement.Removal.Kind: RemovalKind.Erasure or RemovalKind.Change };

    private static int CountRequests(List<Placement> placements) => placements.DistinctBy(placement => placement.Token).Count();

    private static string NameKeys(List<Placement> placements) =>
        Wording.Join([.. placements.Select(placement => Activity.ToName(placement.Pattern)).Distinct()], max: 3);

    private static string DescribeLost(string write, RemovalKind kind, List<Placement> lost)
    {
        var cause = kind == RemovalKind.Erasure ? $"{write} erased it" : $"it was gone after {write}";
        return $"{LedgerRules.CountLost(CountRequests(lost))}: Redis had stored the {{id}} in {NameKeys(lost)}, and {cause}. "
            + "While Redis was healthy, the ids stayed.";
    }

    private static string Advise(string write, List<Placement> lost)
    {
        var remedies = FindRemedies(lost.ConvertAll(placement => placement.Removal!));
        return string.Join('\n', remedies.Append($"If these ids may be lost, add --ignore '{write}'."));
    }

    private static string[] FindRemedies(List<Removal> removals)
    {
        if (removals.TrueForAll(removal => removal.Added is []))
        {
            return [];
        }
        if (removals.TrueForAll(removal => removal.Found == 1))
        {
            return ["A new record must not get the key of an old one. Take its number from INCR, or write it with NX."];
        }
        var needed = removals.Exists(removal => removal.IsTotal)
            ? "When a read fails, the request must fail too. It must not take the key for empty, and write that back."
            : "A write must not put back an old value, as overlapping requests and late retries do.";
        return
        [
            needed,
            "A list, a set or a hash takes a new item without a read. Keep the items there, and not in one value such as a session.",
        ];
    }

    private static Doubt DescribeDoubt(string? write, string? obstacle, List<Placement> placements)
    {
        var (ids, keys) = ($"{{id}} of {Wording.Count(CountRequests(placements), "successful request")}", NameKeys(placements));
        if (obstacle is not null)
        {
            return new(
                $"{write} has replaced or deleted {keys}, which had the {ids}. The test could not read it back: {obstacle}.",
                "Let the user in --redis read that key, or use --server.");
        }
        if (write is null)
        {
            return new(
                $"The {ids} is no longer in {keys}, and the application has sent no write that names that key.",
                "Use a server that evicts no keys, and to which nobody else writes.");
        }
        return new(
            $"The {ids} is no longer in {keys}, and {write} has run on that key. The test cannot see what a script means to remove.",
            $"If the script removes these ids on purpose, add --ignore '{write}'.");
    }
}
