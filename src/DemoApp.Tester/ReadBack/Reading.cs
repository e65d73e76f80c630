using DemoApp.Tester.Wire;

namespace DemoApp.Tester.ReadBack;

/// <summary>What the test has found under a key.</summary>
/// <param name="Tokens">The numbers of the requests whose id is in its name or its value.</param>
/// <param name="Obstacle">Why the test could not look at it; null if it has.</param>
internal sealed record KeyContent(IReadOnlySet<long> Tokens, string? Obstacle = null)
{
    public static KeyContent Unread(string obstacle) => new(new HashSet<long>(), obstacle);
}

/// <param name="Obstacle">Why the test could not look at the key; null if it has.</param>
internal sealed record Finding(Placement Placement, bool IsPresent, string? Obstacle)
{
    /// <summary>Whether the id is not under its key. If the test could not look, only an erasure on the wire suggests that.</summary>
    public bool IsMissing => Obstacle is null ? !IsPresent && !Placement.IsExcused : Placement.Removal?.Kind == RemovalKind.Erasure;
}

/// <summary>The result of looking for ids under the keys that got them.</summary>
internal sealed record Reading(IReadOnlyList<Finding> Findings)
{
    public static readonly Reading None = new([]);

    public IEnumerable<Placement> Missing => Findings.Where(finding => finding.IsMissing).Select(finding => finding.Placement);

    /// <param name="contents">Has the key of each placement that is not excused.</param>
    public static Reading Create(IEnumerable<Placement> placements, IReadOnlyDictionary<DatabaseKey, KeyContent> contents) => new(
    [
        .. placements.Select(placement => contents.GetValueOrDefault(placement.Key) is { } content && !placement.IsExcused
            ? new Finding(placement, content.Tokens.Contains(placement.Token), content.Obstacle)
            : new Finding(placement, IsPresent: false, Obstacle: null)),
    ]);

    /// <summary>Leaves out the ids that are missing for the first time, because a reading can fall between a DEL and its refill.</summary>
    /// <param name="earlier">Null if this is the first reading, which stays as it is.</param>
    public Reading Confirm(Reading? earlier)
    {
        if (earlier is null)
        {
            return this;
        }
        var known = earlier.Missing.Select(placement => (placement.Key, placement.Token)).ToHashSet();
        return new([.. Findings.Where(finding => !finding.IsMissing || known.Contains((finding.Placement.Key, finding.Placement.Token)))]);
    }
}
