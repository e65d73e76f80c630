using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Proxy;

/// <summary>Hides scripts from clients as a restart would, without flushing them from a server that may be the user's.</summary>
/// <param name="writeCommands">The names of the commands that write.</param>
internal sealed partial class ScriptCache(IReadOnlySet<string> writeCommands)
{
    private static readonly byte[] UnknownDigest = Encoding.ASCII.GetBytes(new string('0', 40));

    private readonly ConcurrentDictionary<string, bool> writesByDigest = new();
    private volatile ConcurrentDictionary<string, bool>? loadedSinceFlush;

    public bool KnowsWrites => writeCommands.Count > 0;

    public void Flush() => loadedSinceFlush = new();

    /// <summary>Notes a script that the command loads, and replaces the digest of a flushed one, so that the server misses it.</summary>
    /// <returns>The request to forward; null if it is unchanged.</returns>
    public byte[]? Rewrite(RedisCommand command)
    {
        var loaded = loadedSinceFlush;
        if (command is { Script: { } script, Digest: { } digest })
        {
            loaded?.TryAdd(digest, true);
            writesByDigest.GetOrAdd(
                digest, _ => QuotedWord().Matches(script.Text).Any(word => writeCommands.Contains(word.Groups[1].Value)));
            return null;
        }
        var (first, last) = command.Digest is not null ? (1, 1) : command.Is("SCRIPT", "EXISTS") ? (2, int.MaxValue) : (0, 0);
        return loaded is null || first == 0 ? null : RespValue.EncodeCommand([.. command.Words.Select((word, index) =>
            index >= first && index <= last && !loaded.ContainsKey(word.Text.ToLowerInvariant()) ? UnknownDigest : word.Bytes)]);
    }

    /// <summary>A script counts as a write if its source names a write command, or if its source is unknown.</summary>
    public bool IsWrite(RedisCommand command) => command.Name switch
    {
        "EVAL" or "EVALSHA" => writesByDigest.GetValueOrDefault(command.Digest ?? "", true),
        _ => command.Name is "FCALL" || writeCommands.Contains(command.Name),
    };

    [GeneratedRegex("""["']([\w.]+)["']""")]
    private static partial Regex QuotedWord();
}
