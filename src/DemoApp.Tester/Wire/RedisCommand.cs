using System.Collections.Frozen;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Wire;

/// <summary>One request of a client, and what its arguments mean.</summary>
internal sealed partial class RedisCommand
{
    private static readonly FrozenSet<string> HousekeepingNames = (
        "ACL ASKING AUTH CLIENT CLUSTER COMMAND CONFIG DBSIZE DISCARD ECHO EXEC HELLO INFO LASTSAVE LATENCY MODULE MULTI PING PUBSUB "
        + "PUNSUBSCRIBE QUIT READONLY READWRITE RESET ROLE SCRIPT SELECT SENTINEL SLOWLOG SUNSUBSCRIBE TIME UNSUBSCRIBE UNWATCH")
        .Split(' ').ToFrozenSet();

    private readonly RespValue[] words;

    /// <param name="request">Has at least one word.</param>
    public RedisCommand(RespValue request)
    {
        words = request.Items;
        Name = words[0].Text.ToUpperInvariant();
        if (Name is "EVAL" or "EVAL_RO" || Is("SCRIPT", "LOAD"))
        {
            Script = words.ElementAtOrDefault(Name is "SCRIPT" ? 2 : 1);
#pragma warning disable CA5350 // Redis names a script by its SHA1 digest.
            Digest = Convert.ToHexStringLower(SHA1.HashData(Script?.Bytes ?? []));
#pragma warning restore CA5350
        }
        else if (Name is "EVALSHA" or "EVALSHA_RO")
        {
            Digest = this[1].ToLowerInvariant();
        }
    }

    /// <summary>The name in upper case.</summary>
    public string Name { get; }

    public IReadOnlyList<RespValue> Words => words;

    /// <summary>The source of the script that it runs or loads.</summary>
    public RespValue? Script { get; }

    /// <summary>The digest of the script that it runs or loads.</summary>
    public string? Digest { get; }

    /// <summary>The positions of the words that name a loaded script.</summary>
    public IEnumerable<int> DigestPositions => Name switch
    {
        "EVALSHA" or "EVALSHA_RO" when words.Length > 1 => [1],
        _ when Is("SCRIPT", "EXISTS") => Enumerable.Range(2, words.Length - 2),
        _ => [],
    };

    /// <summary>Each of these has a read-only form that ends in _RO.</summary>
    public bool RunsWritableScript => Name is "EVAL" or "EVALSHA" or "FCALL";

    public bool IsSubscribe => Name is "SUBSCRIBE" or "PSUBSCRIBE" or "SSUBSCRIBE";

    public bool IsSetIfAbsent =>
        Name is "SETNX" || (Name is "SET" && words.Skip(3).Any(word => word.Text.Equals("NX", StringComparison.OrdinalIgnoreCase)));

    /// <inheritdoc cref="Exchange.KeyHash"/>
    public int KeyHash => Hash(FindKeys().FirstOrDefault());

    /// <summary>The patterns of a script's keys; none for another command.</summary>
    public string[] ScriptKeys => Digest is null ? [] : [.. FindKeys().Select(key => Activity.ToPattern(key.Text))];

    /// <summary>The password with which it signs in; null for another command.</summary>
    public string? Password => Name switch
    {
        "AUTH" => this[words.Length - 1],
        "HELLO" when Find("AUTH") is > 0 and var option => this[option + 2],
        _ => null,
    };

    public bool IsHousekeeping => HousekeepingNames.Contains(Name);

    /// <summary>Whether it reads a setting that StackExchange.Redis asks each server for, and can do without.</summary>
    public bool IsConfigProbe => Is("CONFIG", "GET") && this[2] is "timeout" or "databases" or "replica-read-only" or "slave-read-only";

    /// <summary>Whether a replica or a Sentinel introduces itself with it.</summary>
    public bool IsFromPeer => Name is "REPLCONF" || (Is("CLIENT", "SETNAME") && SentinelName().IsMatch(this[2]));

    /// <summary>Returns the word at that position, or "" if there is none.</summary>
    public string this[int index] => words.ElementAtOrDefault(index)?.Text ?? "";

    public bool Is(string name, string subcommand) => Name == name && this[1].Equals(subcommand, StringComparison.OrdinalIgnoreCase);

    /// <param name="mayBlock">It is false in a transaction, where no command blocks.</param>
    /// <returns>The activity, and for a blocking read its timeout; <see cref="TimeSpan.MaxValue"/> stands for none.</returns>
    public (Activity Activity, TimeSpan? BlocksFor) Classify(bool mayBlock)
    {
        if (IsHousekeeping || IsLibraryName(this[1]))
        {
            return (Activity.Create(ActivityKind.Housekeeping, Name, Name is "CLIENT" or "CONFIG" ? this[1].ToUpperInvariant() : ""), null);
        }
        if (mayBlock && FindBlocking() is var (seconds, keys))
        {
            var timeout = seconds is > 0 and < int.MaxValue ? TimeSpan.FromSeconds(seconds) : TimeSpan.MaxValue;
            return (Activity.Create(ActivityKind.BlockingRead, Name, keys.Select(key => key.Text)), timeout);
        }
        var command = Digest is null ? Name : $"script {string.Concat(Digest.Take(8))}";
        var kind = IsSubscribe ? ActivityKind.Subscription : ActivityKind.Command;
        return (Activity.Create(kind, command, FindKeys().Take(1).Select(key => key.Text)), null);
    }

    /// <summary>Returns the patterns of the keys from which it may take a job.</summary>
    public string[] FindQueues(bool isScriptThatPops)
    {
        var keys = FindBlocking()?.Keys ?? (isScriptThatPops || IsPop(Name) ? FindKeys() : []);
        return [.. keys.Select(key => Activity.ToPattern(key.Text)).Distinct()];
    }

    /// <summary>Returns the keys from which a pop or a blocking read takes, and the first key of another command.</summary>
    public IEnumerable<RespValue> FindSources() => FindBlocking()?.Keys ?? FindKeys();

    /// <summary>Returns the word at that position as a number, or 0 if it is none.</summary>
    public double Number(int index) => double.TryParse(this[index], CultureInfo.InvariantCulture, out var number) ? number : 0;

    public static int Hash(RespValue? word)
    {
        var hash = default(HashCode);
        hash.AddBytes(word?.Bytes);
        return hash.ToHashCode();
    }

    public static bool IsPush(string name) => name is "LPUSH" or "RPUSH" or "XADD";

    public static bool IsPublish(string name) => name is "PUBLISH" or "SPUBLISH";

    public static bool IsIncrement(string name) =>
        name is "INCR" or "INCRBY" or "INCRBYFLOAT" or "DECR" or "DECRBY" or "HINCRBY" or "HINCRBYFLOAT" or "ZINCRBY";

    public static bool IsDelete(string name) => name is "DEL" or "UNLINK" or "GETDEL" or "DELEX" or "DELIFEQ";

    public static bool IsUpkeep(string name) => name
        is "EXPIRE" or "PEXPIRE" or "EXPIREAT" or "PEXPIREAT" or "HEXPIRE" or "HPEXPIRE" or "HEXPIREAT" or "HPEXPIREAT"
        or "GETEX" or "HGETEX" or "LTRIM" or "XTRIM" or "ZREMRANGEBYRANK" or "ZREMRANGEBYSCORE";

    public static bool IsPop(string name) =>
        name is "LPOP" or "RPOP" or "LMPOP" or "LMOVE" or "RPOPLPUSH" or "ZPOPMIN" or "ZPOPMAX" or "ZMPOP" or "XREAD" or "XREADGROUP";

    /// <summary>Whether its arguments are only the ids that Redis has given the entries of a stream.</summary>
    public static bool NamesStreamEntries(string name) =>
        name is "XACK" or "XNACK" or "XACKDEL" or "XDEL" or "XDELEX" or "XCLAIM" or "XAUTOCLAIM";

    /// <summary>StackExchange.Redis has a key and a channel of its own, which no application depends on.</summary>
    public static bool IsLibraryName(string name) => name.Contains("__Booksleeve_", StringComparison.Ordinal);

    private (double Seconds, IEnumerable<RespValue> Keys)? FindBlocking() => Name switch
    {
        "BLPOP" or "BRPOP" or "BZPOPMIN" or "BZPOPMAX" => (Number(words.Length - 1), words.Skip(1).SkipLast(1)),
        "BLMOVE" or "BRPOPLPUSH" => (Number(words.Length - 1), words.Skip(1).Take(1)),
        "BLMPOP" or "BZMPOP" => (Number(1), words.Skip(3).Take((int)Number(2))),
        "XREAD" or "XREADGROUP" when (Find("BLOCK"), Find("STREAMS")) is ( > 0 and var block, var streams) && block < streams =>
            (Number(block + 1) / 1000, FindKeys()),
        _ => null,
    };

    private IEnumerable<RespValue> FindKeys() => Name switch
    {
        _ when Digest is not null => words.Skip(3).Take((int)Number(2)),
        "LMPOP" or "ZMPOP" => words.Skip(2).Take((int)Number(1)),
        "XREAD" or "XREADGROUP" => words.Skip(Find("STREAMS") + 1).Take((words.Length - Find("STREAMS") - 1) / 2),
        _ => words.Skip(1).Take(1),
    };

    private int Find(string option) => Array.FindIndex(words, word => word.Text.Equals(option, StringComparison.OrdinalIgnoreCase));

    [GeneratedRegex("^sentinel-[0-9a-f]{8}-(cmd|pubsub)$")]
    private static partial Regex SentinelName();
}
