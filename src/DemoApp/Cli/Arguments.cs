using System.Collections.Immutable;
using DemoApp.Platform.Settings;
using Microsoft.Extensions.Options;

namespace DemoApp.Cli;

/// <summary>
/// What was typed behind the program's name. Settings are the configuration's own: <c>--Lab:Clusters=3</c>, <c>--Lab:Clusters 3</c>,
/// <c>/Lab:Clusters=3</c> or <c>Lab:Clusters=3</c>. Of what it would pass over in silence, a word that is no command ends the start; the rest is
/// named, since the first release started with it.
/// </summary>
/// <param name="Command">Null: start.</param>
/// <param name="Operands">Of the command: all words that are no settings.</param>
/// <param name="Settings">As the configuration reads them.</param>
/// <param name="ToRoom">Open the demo to the room.</param>
/// <param name="Force">Replace what was changed.</param>
/// <param name="Ignored">A sentence for each word that the start does without.</param>
internal sealed record Arguments(
    string? Command, ImmutableArray<string> Operands, ImmutableArray<string> Settings, bool ToRoom, bool Force, ImmutableArray<string> Ignored)
{
    public const string Help = "help";
    public const string Version = "version";
    public const string Manifests = "manifests";
    private const string Room = "--room";
    private const string Replace = "--force";

    /// <exception cref="OptionsValidationException">One sentence for each mistake.</exception>
    public static Arguments Read(IReadOnlyList<string> words)
    {
        if (words.Any(word => word is "--help" or "-h" or "-?" or "/?"))
        {
            return Of(Help);
        }
        var (operands, settings, mistakes) = (new List<string>(), new List<string>(), new List<string>());
        var switches = new HashSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < words.Count; i++)
        {
            var word = words[i];
            if (word is "--version" or Room or Replace)
            {
                switches.Add(word);
            }
            else if (operands is [Manifests, ..] && !word.StartsWith('-'))
            {
                operands.Add(word);
            }
            else if (word.Contains('=') && (word.StartsWith("--", StringComparison.Ordinal) || !word.StartsWith('-')))
            {
                settings.Add(word);
            }
            else if (!word.StartsWith('-') && !word.StartsWith('/'))
            {
                operands.Add(word);
            }
            else if (!IsName(word) || i + 1 == words.Count || words[i + 1].StartsWith("--", StringComparison.Ordinal))
            {
                mistakes.Add(Mistake(word));
            }
            else
            {
                settings.AddRange([word, words[++i]]);
            }
        }
        var command = operands is [var first, ..] ? first : switches.Contains("--version") ? Version : null;
        if (command != Manifests && switches.Contains(Replace))
        {
            mistakes.Add($"{Replace} belongs to the command {Manifests}.");
        }
        if (command is not (null or Help or Version or Manifests))
        {
            mistakes.Insert(0, $"'{command}' is not a command. There are: {Manifests}, {Help}, {Version}. Without one, the demo starts; --help tells more.");
        }
        return mistakes.Count > 0 && command is not null ? throw new OptionsValidationException("arguments", typeof(Arguments), mistakes)
            : new(command, [.. operands.Skip(1)], [.. settings], switches.Contains(Room), switches.Contains(Replace), [.. mistakes]);
    }

    private static Arguments Of(string command) => new(command, [], [], false, false, []);

    private static bool IsName(string word) => word.StartsWith("--", StringComparison.Ordinal) || word.StartsWith('/');

    private static string Mistake(string word)
    {
        var name = word.TrimStart('-', '/');
        var known = SettingNames.Read();
        if (known.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return $"{word} has no value. Write --{name}=VALUE.";
        }
        var nearest = Spelling.Nearest(name, [Room[2..], Replace[2..], Help, Version, .. known]);
        return nearest is null ? $"{word} is neither an option nor a setting. --help lists them all."
            : $"{word} is neither an option nor a setting. Did you mean --{nearest}?";
    }
}
