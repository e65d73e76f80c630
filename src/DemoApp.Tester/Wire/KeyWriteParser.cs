using System.Text;

namespace DemoApp.Tester.Wire;

/// <summary>Reads from the arguments of a write what it does to each of its keys.</summary>
/// <param name="now">The time of day, against which an absolute expiry counts.</param>
internal sealed class KeyWriteParser(RedisCommand command, DateTimeOffset now)
{
    private static readonly TimeSpan Never = TimeSpan.MaxValue;

    private int Count => command.Words.Count;

    /// <summary>Whether XADD has a limit. Only two other options can precede it.</summary>
    private bool Trims => Enumerable.Range(2, 3).Any(index => command[index].ToUpperInvariant() is "MAXLEN" or "MINID");

    /// <param name="mayStore">What the server's flags say of the command or its script, which also covers modules.</param>
    public KeyWrite[] Parse(bool mayStore) => command.Name switch
    {
        _ when Count < 2 => [],
        "SET" => [Set(1, 2, FindExpiry(from: 3, otherwise: Never))],
        "SETNX" or "GETSET" => [Set(1, 2, Never)],
        "SETEX" => [Set(1, 3, ReadExpiry("EX", 2))],
        "PSETEX" => [Set(1, 3, ReadExpiry("PX", 2))],
        "MSET" or "MSETNX" => [.. FindPairs(1, Count).Select(key => Set(key, key + 1, Never))],
        "MSETEX" => SetWithExpiry(),
        "HSET" or "HMSET" or "HSETNX" => [.. FindPairs(2, Count).Select(field => SetField(1, field))],
        "JSON.SET" => [SetPath(1)],
        "JSON.MSET" => [.. Enumerable.Range(0, (Count - 1) / 3).Select(triple => SetPath(1 + (3 * triple)))],
        "DEL" or "UNLINK" => [.. Enumerable.Range(1, Count - 1).Select(key => Create(KeyEffect.Delete, key))],
        "EXPIRE" => [Expire(ReadExpiry("EX", 2))],
        "PEXPIRE" => [Expire(ReadExpiry("PX", 2))],
        "EXPIREAT" => [Expire(ReadExpiry("EXAT", 2))],
        "PEXPIREAT" => [Expire(ReadExpiry("PXAT", 2))],
        "PERSIST" => [Expire(Never)],
        "GETEX" => [Expire(FindExpiry(from: 2, otherwise: null))],
        "RENAME" or "RENAMENX" => Rename(),
        "SMOVE" => [Create(KeyEffect.Take, 1), Store(KeyEffect.Add, 2, from: 3)],
        "COPY" => [Create(KeyEffect.Replace, 2) with { Source = Create(KeyEffect.Take, 1).Name }],
        "EVAL" or "EVALSHA" or "FCALL" => RunScript(mayStore ? KeyEffect.Add : KeyEffect.Take),
        // A field with an expiry of its own may go at any time, as may the entries of a stream that XADD trims.
        "HEXPIRE" or "HPEXPIRE" or "HEXPIREAT" or "HPEXPIREAT" or "HGETEX" => [Create(KeyEffect.Take, 1)],
        "HSETEX" => [Store(KeyEffect.Add, 1, from: 2), Create(KeyEffect.Take, 1)],
        "XADD" when Trims => [Store(KeyEffect.Add, 1, from: 2), Create(KeyEffect.Take, 1)],
        _ when mayStore && command.FindQueues(isScriptThatPops: false) is [] => [Store(KeyEffect.Add, 1, from: 2)],
        _ => [.. command.FindSources().Select(key => Create(KeyEffect.Take, key))],
    };

    /// <summary>Whether the reply says that the command's condition, such as NX, has kept it from writing.</summary>
    public static bool WasSkipped(RedisCommand command, RespValue reply)
    {
        if (command.Name is not "SET")
        {
            return reply.IsEmpty && command.Name is "SETNX" or "MSETNX" or "MSETEX" or "HSETNX" or "LPUSHX" or "RPUSHX" or "JSON.SET"
                or "RENAMENX" or "SMOVE" or "COPY" or "EXPIRE" or "PEXPIRE" or "EXPIREAT" or "PEXPIREAT";
        }
        var options = command.Words.Skip(3).Select(word => word.Text.ToUpperInvariant()).ToList();
        if (!options.Contains("GET"))
        {
            return reply.IsEmpty;
        }
        // With GET, the reply is the old value.
        return options.Contains(reply.IsEmpty ? "XX" : "NX");
    }

    /// <summary>Returns the position of the first word of each pair.</summary>
    private static IEnumerable<int> FindPairs(int from, int until) =>
        Enumerable.Range(0, Math.Max(0, until - from) / 2).Select(pair => from + (2 * pair));

    private static KeyWrite Create(KeyEffect effect, RespValue key) =>
        new(effect, Activity.ToPattern(key.Text), Encoding.Latin1.GetString(key.Bytes)) { KeyTokens = RequestToken.Find(key) };

    private KeyWrite Create(KeyEffect effect, int key) => Create(effect, GetWord(key));

    private KeyWrite Store(KeyEffect effect, int key, int from, int count = int.MaxValue) =>
        Create(effect, key) with { ValueTokens = FindTokens(from, count) };

    private KeyWrite Set(int key, int value, TimeSpan? timeToLive) =>
        Store(KeyEffect.Replace, key, value, count: 1) with { TimeToLive = timeToLive };

    private KeyWrite SetField(int key, int field) =>
        Store(KeyEffect.Replace, key, field, count: 2) with { FieldHash = RedisCommand.Hash(GetWord(field)) };

    private KeyWrite SetPath(int key) => command[key + 1] is "$" or "." ? Set(key, key + 2, timeToLive: null) : SetField(key, key + 1);

    private KeyWrite Expire(TimeSpan? timeToLive) => Create(KeyEffect.Expire, 1) with { TimeToLive = timeToLive };

    private KeyWrite[] Rename()
    {
        var source = Create(KeyEffect.Take, 1);
        return [Create(KeyEffect.Replace, 2) with { Source = source.Name }, source];
    }

    private KeyWrite[] SetWithExpiry()
    {
        var options = 2 + (2 * ReadCount(1));
        return [.. FindPairs(2, options).Select(key => Set(key, key + 1, FindExpiry(options, otherwise: Never)))];
    }

    /// <summary>The wire does not show which argument a script stores under which key.</summary>
    private KeyWrite[] RunScript(KeyEffect effect)
    {
        var tokens = FindTokens(from: 3, Count);
        return [.. Enumerable.Range(3, ReadCount(2)).Select(key => Create(effect, key) with { ValueTokens = tokens })];
    }

    private TimeSpan? FindExpiry(int from, TimeSpan? otherwise)
    {
        for (var index = from; index < Count; index++)
        {
            switch (command[index].ToUpperInvariant())
            {
                case "KEEPTTL":
                    return null;
                case "PERSIST":
                    return Never;
                case ("EX" or "PX" or "EXAT" or "PXAT") and var unit:
                    return ReadExpiry(unit, index + 1);
            }
        }
        return otherwise;
    }

    private TimeSpan ReadExpiry(string unit, int index)
    {
        var seconds = unit is "EX" or "EXAT" ? command.Number(index) : command.Number(index) / 1000;
        if (unit is "EXAT" or "PXAT")
        {
            seconds -= (now - DateTimeOffset.UnixEpoch).TotalSeconds;
        }
        return seconds < int.MaxValue ? TimeSpan.FromSeconds(Math.Max(0, seconds)) : Never;
    }

    private int ReadCount(int index) => Math.Clamp((int)command.Number(index), 0, Count);

    private long[] FindTokens(int from, int count) =>
        [.. command.Words.Skip(from).Take(count).SelectMany(word => RequestToken.Find(word)).Distinct()];

    private RespValue GetWord(int index) => command.Words.ElementAtOrDefault(index) ?? new('$', [], []);
}
