using System.Collections.Frozen;
using System.Globalization;
using System.Security.Cryptography;

namespace DemoApp.Tester.Wire;

/// <summary>One request of a client, and what its arguments mean.</summary>
internal sealed class RedisCommand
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
        Script = Name is "EVAL" or "EVAL_RO" ? words.ElementAtOrDefault(1) : Is("SCRIPT", "LOAD") ? words.ElementAtOrDefault(2) : null;
#pragma warning disable CA5350 // Redis names a script by its SHA1 digest.
        Digest = Script is not null ? Convert.ToHexStringLower(SHA1.HashData(Script.Bytes))
            : Name is "EVALSHA" or "EVALSHA_RO" ? this[1].ToLowerInvariant() : null;
#pragma warning restore CA5350
    }

    /// <summary>The name in upper case.</summary>
    public string Name { get; }

    public IReadOnlyList<RespValue> Words => words;

    /// <summary>The source of the script that it runs or loads.</summary>
    public RespValue? Script { get; }

    /// <summary>The digest of the script that it runs or loads.</summary>
    public string? Digest { get; }

    public bool IsSubscribe => Name is "SUBSCRIBE" or "PSUBSCRIBE" or "SSUBSCRIBE";

    public bool IsHousekeeping => HousekeepingNames.Contains(Name);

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
        var (command, key) = Digest is null ? (Name, this[1]) : ($"script {string.Concat(Digest.Take(8))}", this[2] == "0" ? "" : this[3]);
        return (Activity.Create(ActivityKind.Command, command, key), null);
    }

    /// <summary>StackExchange.Redis has a key and a channel of its own, which no application depends on.</summary>
    public static bool IsLibraryName(string name) => name.Contains("__Booksleeve_", StringComparison.Ordinal);

    private (double Seconds, IEnumerable<RespValue> Keys)? FindBlocking() => Name switch
    {
        "BLPOP" or "BRPOP" or "BZPOPMIN" or "BZPOPMAX" => (Number(words.Length - 1), words.Skip(1).SkipLast(1)),
        "BLMOVE" or "BRPOPLPUSH" => (Number(words.Length - 1), words.Skip(1).Take(1)),
        "BLMPOP" or "BZMPOP" => (Number(1), words.Skip(3).Take((int)Number(2))),
        "XREAD" or "XREADGROUP" when (Find("BLOCK"), Find("STREAMS")) is ( > 0 and var block, var streams) && block < streams =>
            (Number(block + 1) / 1000, words.Skip(streams + 1).Take((words.Length - streams - 1) / 2)),
        _ => null,
    };

    private double Number(int index) => double.TryParse(this[index], CultureInfo.InvariantCulture, out var number) ? number : 0;

    private int Find(string option) => Array.FindIndex(words, word => word.Text.Equals(option, StringComparison.OrdinalIgnoreCase));
}
