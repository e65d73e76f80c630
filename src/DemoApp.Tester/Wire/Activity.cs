using System.IO.Enumeration;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Wire;

internal enum ActivityKind
{
    /// <summary>Handshakes, health checks and the frame of a transaction, which say nothing about the application's work.</summary>
    Housekeeping,
    Subscription,

    /// <summary>CLIENT TRACKING, which lasts as a subscription does, and must also be set again on a new connection.</summary>
    Tracking,
    BlockingRead,
    Command,

    /// <summary>The requests' <c>{id}</c> comes back out of Redis, by whatever command or message. No exchange has this kind.</summary>
    Delivery,
}

/// <summary>What commands have in common that do the same job, such as <c>HSET cart:*</c>.</summary>
/// <param name="Command">The command's name. For a script it is <c>script</c> and the start of its SHA1 digest.</param>
/// <param name="Target">Its first key, the keys that it blocks on, or its channel, with <c>*</c> in place of each id.</param>
internal sealed partial record Activity(ActivityKind Kind, string Command, string Target)
{
    private const int MaxLength = 80, MinRandomLength = 16;

    public static Activity Create(ActivityKind kind, string command, params IEnumerable<string> names) =>
        new(kind, Shorten(command),
            Shorten(string.Join(' ', names.Select(ToPattern).Distinct().Order(StringComparer.Ordinal))));

    /// <summary>The number of the <c>--worker</c> on whose own port it arrived; 0 for any other port.</summary>
    public int Worker { get; init; }

    /// <summary>Whether it is a state of its connection, and not a request that a reply ends.</summary>
    public bool IsLasting => Kind is ActivityKind.Subscription or ActivityKind.Tracking;

    public static string ToPattern(string key) => Id().Replace(key, "*");

    /// <summary>
    /// Returns a pattern as people read it. A random key leaves letters beside its <c>*</c>, which the next run's key does not have.
    /// Only the name loses them, because a key whose letters happen to look like words would no longer match its pattern.
    /// </summary>
    public static string ToName(string pattern) => KeyPart().Replace(pattern, part => IsRandom(part.Value) ? "*" : part.Value);

    /// <summary>Whether a value of <c>--ignore</c> means this: a command, or a command and a key, with * as a wildcard.</summary>
    public bool HasName(string name)
    {
        var words = name.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var commandLength = Command.Split(' ').Length;
        var pattern = string.Join(' ', words.Take(commandLength).Concat(words.Skip(commandLength).Select(ToPattern)));
        return FileSystemName.MatchesSimpleExpression($"{pattern} *", $"{Command} {Target}".TrimEnd() + " ");
    }

    public override string ToString() => $"{Command} {ToName(Target)}".TrimEnd();

    private static bool IsRandom(string part)
    {
        var letters = part.Count(char.IsAsciiLetter);
        var hasBothCases = part.Any(char.IsAsciiLetterUpper) && part.Any(char.IsAsciiLetterLower);
        var isCutId = part.Contains('*', StringComparison.Ordinal) && part.AsSpan().ContainsAny('-', '_');
        var looksGenerated = isCutId || (hasBothCases && part.Length >= MinRandomLength);
        return looksGenerated && 2 * Word().Matches(part).Sum(word => word.Length) <= letters;
    }

    /// <summary>Keys may be binary, and these names are printed.</summary>
    private static string Shorten(string name) =>
        string.Concat(name.Take(MaxLength).Select(letter => char.IsControl(letter) || char.IsSurrogate(letter) ? '?' : letter));

    /// <summary>Matches a UUID, a word of six or more letters with a digit in it, or a number.</summary>
    [GeneratedRegex(@"[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|(?<![a-z\d])(?=[a-z]*\d)[a-z\d]{6,}|\d+", RegexOptions.IgnoreCase)]
    private static partial Regex Id();

    /// <summary>Matches a leading word with its separator, or else what can remain of a token in Base64url.</summary>
    [GeneratedRegex(@"(?<![\w*-])[a-z]{2,}[-_](?=[\w*-])|[\w*-]+")]
    private static partial Regex KeyPart();

    /// <summary>Matches three or more letters in one case, or capitalized, that have a vowel.</summary>
    [GeneratedRegex("(?=[^aeiouyAEIOUY]{0,3}[aeiouyAEIOUY])([A-Z]?[a-z]{3,}|[A-Z][a-z]{2}(?![A-Za-z])|(?<![A-Za-z])[A-Z]{3,}(?![a-z]))")]
    private static partial Regex Word();
}
