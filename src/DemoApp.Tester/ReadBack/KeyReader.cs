using System.Globalization;
using System.Text;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.ReadBack;

/// <summary>Reads the keys that have got the requests' ids. It bypasses the proxy, so that its commands count in no verdict.</summary>
internal sealed class KeyReader(TestLab lab, IRedisServer server, int cluster)
{
    /// <summary>Reading a larger key whole would block a server of the user's.</summary>
    private const int MaxElements = 100_000, MaxBytes = 32 << 20;

    private const int KeysPerPipeline = 1000;

    /// <summary>The commands that measure and read a key, by what TYPE says of it.</summary>
    private static readonly Dictionary<string, Query> Queries = new()
    {
        ["string"] = new(["STRLEN"], MaxBytes, "GET"),
        ["list"] = new(["LLEN"], MaxElements, "LRANGE", "0", "-1"),
        ["set"] = new(["SCARD"], MaxElements, "SMEMBERS"),
        ["zset"] = new(["ZCARD"], MaxElements, "ZRANGE", "0", "-1"),
        ["hash"] = new(["HLEN"], MaxElements, "HGETALL"),
        ["stream"] = new(["XLEN"], MaxElements, "XRANGE", "-", "+"),
        ["ReJSON-RL"] = new(["JSON.DEBUG", "MEMORY"], MaxBytes, "JSON.GET"),
    };

    /// <param name="choose">Returns the placements to look for.</param>
    public async Task<Reading> ReadAsync(Func<List<Placement>, IEnumerable<Placement>> choose, CancellationToken ct)
    {
        var wanted = choose(lab.Log.Placements.Read(lab.Log.Now)).ToList();
        var keys = wanted.Where(placement => !placement.IsExcused).GroupBy(placement => placement.Key).Select(Plan).ToList();
        foreach (var ofDatabase in keys.Where(key => key.Content is null).GroupBy(key => key.Key.Database))
        {
            foreach (var chunk in ofDatabase.Chunk(KeysPerPipeline))
            {
                await ReadAsync(chunk, ct);
            }
        }

        // The application has gone on meanwhile, so its latest writes may explain what the test has not found.
        var asked = wanted.Select(Identify).ToHashSet();
        var placements = choose(lab.Log.Placements.Read(lab.Log.Now)).Where(placement => asked.Contains(Identify(placement)));
        return Reading.Create(placements, keys.ToDictionary(key => key.Key, key => key.Content!));

        // An id that was excused has not been looked for, although a later write may have stored it again.
        static (DatabaseKey, long, bool) Identify(Placement placement) => (placement.Key, placement.Token, placement.IsExcused);
    }

    private static byte[] Encode(IEnumerable<string> words) => RespValue.EncodeCommand([.. words.Select(Encoding.Latin1.GetBytes)]);

    private PendingKey Plan(IGrouping<DatabaseKey, Placement> placements)
    {
        var key = new PendingKey(placements.Key, NeedsValue: placements.Any(placement => !placement.IsInName));
        if (!lab.OwnsServer && !placements.First().IsSurelyWritten)
        {
            key.Content = KeyContent.Unread("a script with several keys does not show which of them it writes");
        }
        return key;
    }

    /// <summary>Each step sends one pipeline, for the keys that the steps before it have not settled.</summary>
    private async Task ReadAsync(PendingKey[] keys, CancellationToken ct)
    {
        try
        {
            await StepAsync(keys, key => ["TYPE", key.Key.Name], (key, type) => key.OnType(type.Text), ct);
            await StepAsync(keys, key => [.. key.Query!.Size, key.Key.Name], (key, size) => key.OnSize(size.Text), ct);
            await StepAsync(keys, key => [key.Query!.Read, key.Key.Name, .. key.Query.Arguments], (key, value) => key.OnValue(value), ct);
        }
        catch (AppTestException e)
        {
            Array.ForEach(keys, key => key.Content ??= KeyContent.Unread(e.Message.TrimEnd('.')));
        }
    }

    private async Task StepAsync(
        PendingKey[] all, Func<PendingKey, string[]> getCommand, Action<PendingKey, RespValue> onReply, CancellationToken ct)
    {
        var keys = Array.FindAll(all, key => key.Content is null);
        if (keys is [])
        {
            return;
        }
        var replies = await SendAsync(keys[0].Key.Database, [.. keys.Select(getCommand).Select(Encode)], ct);
        foreach (var (key, reply) in keys.Zip(replies))
        {
            if (reply.Error is { } error)
            {
                key.Content = KeyContent.Unread($"{getCommand(key)[0]} gets {error.Split(' ')[0]}");
            }
            else
            {
                onReply(key, reply);
            }
        }
    }

    /// <exception cref="AppTestException">The server does not answer, or refuses the database.</exception>
    private async Task<RespValue[]> SendAsync(int database, byte[][] commands, CancellationToken ct)
    {
        List<byte[]> setup = [ServerProbe.EncodeLogin(lab.Options.Redis)];
        if (database != 0)
        {
            setup.Add(Encode(["SELECT", $"{database}"]));
            // SELECT goes alone first, because the reads would otherwise run on database 0 after its refusal.
            if (await ServerProbe.AskAsync(server, cluster, [.. setup], lab.Time, ct) is [.., { Error: { } error }])
            {
                throw new AppTestException($"SELECT gets {error.Split(' ')[0]}");
            }
        }
        var replies = await ServerProbe.AskAsync(server, cluster, [.. setup, .. commands], lab.Time, ct);
        return replies.Length == setup.Count + commands.Length
            ? replies[setup.Count..] : throw new AppTestException($"{server.Name} has closed the connection");
    }

    private sealed record Query(string[] Size, int MaxSize, string Read, params string[] Arguments);

    /// <param name="NeedsValue">It is false if its ids are all in its name.</param>
    private sealed record PendingKey(DatabaseKey Key, bool NeedsValue)
    {
        public Query? Query { get; private set; }

        /// <summary>Null until it is settled.</summary>
        public KeyContent? Content { get; set; }

        private HashSet<long> NameTokens => [.. RequestToken.Find(Encoding.Latin1.GetBytes(Key.Name))];

        public void OnType(string type)
        {
            Query = Queries.GetValueOrDefault(type);
            if (type is "none")
            {
                Content = new(new HashSet<long>());
            }
            else if (!NeedsValue)
            {
                Content = new(NameTokens);
            }
            else if (Query is null)
            {
                Content = KeyContent.Unread($"it does not know the type {type}");
            }
        }

        public void OnSize(string size)
        {
            if (long.TryParse(size, CultureInfo.InvariantCulture, out var number) && number > Query!.MaxSize)
            {
                Content = KeyContent.Unread("the key is too large");
            }
        }

        public void OnValue(RespValue value) => Content = new(NameTokens.Concat(RequestToken.Find(value)).ToHashSet());
    }
}
