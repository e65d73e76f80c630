using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Commands.SortedSets;

/// <summary>Reads, stores and formats the members of sorted sets.</summary>
internal static class ScoredMembers
{
    /// <summary>Lists a sorted set in order, or a set with the score 1 for each member.</summary>
    public static IEnumerable<ScoredMember> ReadAll(Elements? elements, bool isSet = false) =>
        elements is null ? []
        : isSet ? elements.LiveCells.Select(element => new ScoredMember(element.Key, 1))
        : elements.Ranks.GetRange(0, elements.Live);

    public static double? GetScore(Elements? set, byte[] member) => set?.FindLive(member) is { } cell ? CellValue.Score(cell) : null;

    /// <summary>Replaces the key with a sorted set of distinct members, and replies with their number.</summary>
    /// <param name="sources">
    /// The sets from which the scores come. A score that arrives unchanged keeps its <see cref="Content.IsLegacyScore"/>, and so its place.
    /// </param>
    public static RespValue Store(Keyspace db, byte[] key, IEnumerable<ScoredMember> members, params IEnumerable<Elements?> sources)
    {
        var legacySets = sources.OfType<Elements>().Where(set => set.Index is { HasLegacyScores: true }).ToArray();
        CellWrite[] writes = [.. members.Select(member => member.ToWrite() with { IsLegacyScore = HasLegacyScore(legacySets, member) })];
        db.Author.Replace(Part.SortedSet, key, writes, ExpiryWrite.Clear);
        return Reply.Integer(writes.Length);
    }

    /// <summary>With scores, RESP3 nests each pair in an array, and RESP2 has one flat array.</summary>
    public static RespValue ToReply(ScoredMember[] members, bool withScores, int protocol) => Reply.Streamed(to =>
    {
        RespWriter.WriteArrayHeader(to, withScores && protocol == 2 ? 2 * members.Length : members.Length);
        foreach (var (member, score) in members)
        {
            if (withScores && protocol == 3)
            {
                RespWriter.WriteArrayHeader(to, 2);
            }

            RespWriter.WriteBulk(to, member);
            if (withScores)
            {
                RespWriter.WriteValue(to, Reply.Score(score), protocol);
            }
        }
    });

    /// <summary>Adding 0 turns -0 into 0, as Redis does when it stores a score.</summary>
    public static CellWrite ToWrite(this ScoredMember member) => new(member.Member, null, member.Score + 0.0);

    public static (RespValue Member, RespValue Score) ToPair(this ScoredMember member) =>
        (Reply.Bulk(member.Member), Reply.Score(member.Score));

    private static bool HasLegacyScore(Elements[] sets, ScoredMember member) => sets.Any(set =>
        set.FindLive(member.Member) is { Shown.Content.IsLegacyScore: true } cell && CellValue.Score(cell) == member.Score);
}
