using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Commands.Collections;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Commands.SortedSets;

/// <summary>Implements the union, intersection and difference of sorted sets. A set counts as one whose scores are all 1.</summary>
internal static class SortedSetAlgebra
{
    public static IEnumerable<CommandInfo> All =>
    [
        CommandInfo.Store("ZUNIONSTORE", -4, Store, isUnion: true),
        CommandInfo.Store("ZINTERSTORE", -4, Store),
        CommandInfo.Store("ZDIFFSTORE", -4, Store),
        CommandInfo.Read("ZUNION", -3, Read),
        CommandInfo.Read("ZINTER", -3, Read),
        CommandInfo.Read("ZDIFF", -3, Read),
        CommandInfo.Read("ZINTERCARD", -3, CountIntersection),
    ];

    /// <summary>Implements ZUNION, ZINTER and ZDIFF.</summary>
    private static RespValue Read(Keyspace db, byte[][] args)
    {
        var (members, withScores) = Combine(db, args, countAt: 1);
        return ScoredMembers.ToReply([.. members.Order(ScoredMember.Order)], withScores, db.Protocol);
    }

    private static RespValue CountIntersection(Keyspace db, byte[][] args)
    {
        var sources = ParseSources(db, args, countAt: 1);
        var limit = SetCommands.ParseLimit(args.AsSpan(2 + sources.Length));
        return Reply.Integer(Intersect(sources, Sum).Take(limit).Count());
    }

    private static RespValue Store(Keyspace db, byte[][] args) => ScoredMembers.Store(
        db, args[1], Combine(db, args, countAt: 2).Members, ParseSources(db, args, countAt: 2).Select(source => source.Elements));

    private static (IEnumerable<ScoredMember> Members, bool WithScores) Combine(Keyspace db, byte[][] args, int countAt)
    {
        var sources = ParseSources(db, args, countAt);
        var (isDifference, withScores) = (args[0].IsAny("ZDIFF", "ZDIFFSTORE"), false);
        Func<double, double, double> aggregate = Sum;
        for (var i = countAt + 1 + sources.Length; i < args.Length; i++)
        {
            if (args[i].Is("WEIGHTS") && !isDifference && i + sources.Length < args.Length)
            {
                sources =
                    Array.ConvertAll(sources, source => source with { Weight = args[++i].ToDouble("ERR weight value is not a float") });
            }
            else if (args[i].Is("AGGREGATE") && !isDifference && i + 1 < args.Length)
            {
                aggregate = args[++i].Is("SUM") ? Sum
                    : args[i].Is("MIN") ? double.MinNumber
                    : args[i].Is("MAX") ? double.MaxNumber
                    : throw (args[i].Is("COUNT") ? new CommandException(Refusals.Lab("AGGREGATE COUNT")) : CommandException.Syntax());
            }
            else
            {
                withScores = args[i].Is("WITHSCORES") && countAt == 1 ? true : throw CommandException.Syntax();
            }
        }

        var members = isDifference ? sources[0].Members.Where(member => sources.Skip(1).All(other => other.Find(member.Member) is null))
            : args[0].IsAny("ZINTER", "ZINTERSTORE") ? Intersect(sources, aggregate)
            : Union(sources, aggregate);
        return (members, withScores);
    }

    private static IEnumerable<ScoredMember> Union(Source[] sources, Func<double, double, double> aggregate)
    {
        var scores = new Dictionary<byte[], double>(ByteKeys.Instance);
        foreach (var (member, score) in SmallestFirst(sources).SelectMany(source => source.Members))
        {
            scores[member] = scores.TryGetValue(member, out var old) ? aggregate(old, score) : score;
        }

        return scores.Select(pair => new ScoredMember(pair.Key, pair.Value));
    }

    private static IEnumerable<ScoredMember> Intersect(Source[] sources, Func<double, double, double> aggregate)
    {
        sources = SmallestFirst(sources);
        foreach (var (member, first) in sources[0].Members)
        {
            double? score = first;
            for (var i = 1; i < sources.Length && score is { } sum; i++)
            {
                score = sources[i].Find(member) is { } other ? aggregate(sum, other) : null;
            }

            if (score is { } total)
            {
                yield return new(member, total);
            }
        }
    }

    /// <summary>Redis adds the scores in this order, which decides how the sum is rounded.</summary>
    private static Source[] SmallestFirst(Source[] sources) => [.. sources.OrderBy(source => source.Elements?.Live ?? 0)];

    private static Source[] ParseSources(Keyspace db, byte[][] args, int countAt)
    {
        var count = args[countAt].ToLong();
        if (count < 1)
        {
            throw new CommandException($"ERR at least 1 input key is needed for '{args[0].ToText().ToLowerInvariant()}' command");
        }

        return count >= args.Length - countAt ? throw CommandException.Syntax() : Array.ConvertAll(
            args[(countAt + 1)..(countAt + 1 + (int)count)],
            key => db.TypeOf(key) == Part.Set ? new Source(db.Find(key, Part.Set), true, 1) : new(db.Find(key, Part.SortedSet), false, 1));
    }

    private static double Sum(double first, double second) => ZeroIfNaN(first + second);

    /// <summary>Opposite infinities, and infinity with the weight 0, give the score 0.</summary>
    private static double ZeroIfNaN(double score) => double.IsNaN(score) ? 0 : score;

    private sealed record Source(Elements? Elements, bool IsSet, double Weight)
    {
        public IEnumerable<ScoredMember> Members =>
            ScoredMembers.ReadAll(Elements, IsSet).Select(member => member with { Score = ZeroIfNaN(member.Score * Weight) });

        public double? Find(byte[] member) => Elements?.FindLive(member) is { } cell ? (IsSet ? 1 : CellValue.Score(cell)) * Weight : null;
    }
}
