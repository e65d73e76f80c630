using DemoApp.Platform.Settings;

namespace DemoApp.Cli;

/// <summary>
/// Separates the settings from the words that System.CommandLine parses. The library cannot do this: a setting may have any name, and its
/// value may be the next word, even one that looks like a command.
/// </summary>
/// <param name="Words">Commands, their arguments, and known options.</param>
/// <param name="Settings">In the configuration's forms: <c>--A:B=3</c>, <c>--A:B 3</c>, <c>/A:B=3</c>, <c>/A:B 3</c> or <c>A:B=3</c>.</param>
/// <param name="Unknown">A message for each option that is neither known nor a setting with a value.</param>
internal sealed record Arguments(List<string> Words, List<string> Settings, List<string> Unknown)
{
    /// <param name="options">The names and aliases of the known options.</param>
    public static Arguments Split(IReadOnlyList<string> args, IReadOnlyList<string> options, IReadOnlyList<Setting> settings)
    {
        var split = new Arguments([], [], []);
        for (var i = 0; i < args.Count; i++)
        {
            var word = args[i];
            // After the command manifests, "/tmp/a=b" is a folder.
            if (options.Contains(word) || (split.Words.Contains(ManifestsCommand.CommandName) && word is not ['-', ..]))
            {
                split.Words.Add(word);
            }
            else if (word.Contains('=') && word is ['-', '-', ..] or not ['-', ..])
            {
                split.Settings.Add(word);
            }
            else if (word is not ['-' or '/', ..])
            {
                split.Words.Add(word);
            }
            else if (word is ['-', '-', ..] && !IsFlagValue(args.ElementAtOrDefault(i + 1))
                && settings.Any(setting => setting.IsFlag && setting.Name.Equals(word[2..], StringComparison.OrdinalIgnoreCase)))
            {
                split.Settings.Add($"{word}=true");
            }
            else if (word is ['-', '-', ..] or ['/', ..]
                && args.ElementAtOrDefault(i + 1) is { } value and not ['-', '-', ..] && !options.Contains(value))
            {
                split.Settings.AddRange(word, args[++i]);
            }
            else
            {
                split.Unknown.Add(DescribeUnknown(word, options, [.. settings.Select(setting => setting.Name)]));
            }
        }
        return split;
    }

    /// <summary>Any plain word counts, so that <c>--Lab:Reset no</c> is an error and deletes nothing.</summary>
    private static bool IsFlagValue(string? next) => next is not (null or ['-' or '/', ..]) && !next.Contains('=');

    private static string DescribeUnknown(string word, IEnumerable<string> options, string[] settings)
    {
        var name = word.TrimStart('-', '/');
        if (settings.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return $"{word} has no value. Write --{name}=VALUE.";
        }
        var nearest = Spelling.FindNearest(name, [.. options.Where(o => o is ['-', '-', ..]).Select(o => o[2..]), .. settings]);
        return $"{word} is neither an option nor a setting. {(nearest is null ? "See demoapp --help." : $"Did you mean --{nearest}?")}";
    }
}
