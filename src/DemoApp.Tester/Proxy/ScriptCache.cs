using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Proxy;

/// <summary>
/// Knows the scripts that clients have sent. It hides them as a restart would, without flushing a server that may be the user's.
/// </summary>
internal sealed partial class ScriptCache(CommandFlags flags)
{
    private static readonly byte[] UnknownDigest = Encoding.ASCII.GetBytes(new string('0', 40));

    private readonly ConcurrentDictionary<string, Source> sources = new();
    private volatile ConcurrentDictionary<string, bool>? loadedSinceFlush;

    public CommandFlags Flags => flags;

    public void Flush() => loadedSinceFlush = new();

    /// <summary>Notes the script that the command loads, if any.</summary>
    public void Add(RedisCommand command)
    {
        if (command is { Script: { } script, Digest: { } digest })
        {
            loadedSinceFlush?.TryAdd(digest, true);
            sources.GetOrAdd(digest, _ => new(Shebang().Match(script.Text).Value, FindQuotedWords(script.Text)));
        }
    }

    /// <summary>Returns the command's words, with another digest in place of each flushed one, so that the server misses it.</summary>
    public byte[][] HideFlushed(RedisCommand command)
    {
        byte[][] words = [.. command.Words.Select(word => word.Bytes)];
        foreach (var index in command.DigestPositions)
        {
            if (loadedSinceFlush?.ContainsKey(command[index].ToLowerInvariant()) is false)
            {
                words[index] = UnknownDigest;
            }
        }
        return words;
    }

    /// <summary>Whether the command has that flag. A script may, if its source names such a command or is unknown.</summary>
    public bool MayHave(RedisCommand command, string flag)
    {
        if (!command.RunsWritableScript)
        {
            return flags.Has(command, flag);
        }
        if (!sources.TryGetValue(command.Digest ?? "", out var source))
        {
            return true;
        }
        if (source.Shebang is "")
        {
            return source.Words.Any(word => flags.Has(word, flag));
        }
        // Redis judges a script with a shebang by its declared flags alone.
        var isAllowed = flag == CommandFlags.NeedsMemory && source.Shebang.Contains("allow-oom", StringComparison.Ordinal);
        return !isAllowed && !source.Shebang.Contains("no-writes", StringComparison.Ordinal);
    }

    /// <summary>Whether it may put something into a key. The commands that only remove or expire need no memory.</summary>
    public bool MayStore(RedisCommand command) => FindWrites(command) is [_, ..] calls
        ? calls.Any(call => flags.Has(call, CommandFlags.NeedsMemory) && !RedisCommand.IsUpkeep(call))
        : MayHave(command, CommandFlags.NeedsMemory) && !RedisCommand.IsUpkeep(command.Name);

    /// <summary>Whether it runs a script whose source names a command that takes an element from a queue.</summary>
    public bool Pops(RedisCommand command) => GetWords(command).Any(RedisCommand.IsPop);

    /// <inheritdoc cref="Exchange.IsPush"/>
    public bool Pushes(RedisCommand command) => RedisCommand.IsPush(command.Name) || GetWords(command).Any(RedisCommand.IsPush);

    /// <inheritdoc cref="Exchange.ScriptWrites"/>
    public string[] FindWrites(RedisCommand command) =>
        [.. GetWords(command).Where(word => flags.Has(word, CommandFlags.Write) || RedisCommand.IsPublish(word))];

    private string[] GetWords(RedisCommand command) =>
        command.RunsWritableScript && sources.TryGetValue(command.Digest ?? "", out var source) ? source.Words : [];

    private static string[] FindQuotedWords(string script) =>
        [.. QuotedWord().Matches(script).Select(word => word.Groups[1].Value.ToUpperInvariant()).Distinct()];

    [GeneratedRegex("""["']([\w.]+)["']""")]
    private static partial Regex QuotedWord();

    [GeneratedRegex("^#!.*")]
    private static partial Regex Shebang();

    private sealed record Source(string Shebang, string[] Words);
}
