using System.CommandLine;
using DemoApp.Common;
using DemoApp.Platform.Settings;

namespace DemoApp.Cli;

/// <summary>
/// Separates the settings from the words that System.CommandLine parses. The library cannot do this: it refuses <c>--A:B=/x</c>, and a
/// setting's value may be the next word, even one that looks like a command.
/// </summary>
/// <param name="Words">Commands, their arguments, and known options.</param>
/// <param name="Settings">In the configuration's forms: <c>--A:B=3</c> or <c>--A:B 3</c>.</param>
/// <param name="Errors">A message for each word that is not understood. None repeats a value, which may be a secret.</param>
internal sealed record Arguments(List<string> Words, List<string> Settings, List<string> Errors)
{
    public static Arguments Split(IReadOnlyList<string> args, IList<Option> known, IReadOnlyList<Setting> settings)
    {
        string[] options = [.. known.SelectMany(option => option.Aliases.Prepend(option.Name))];
        var split = new Arguments([], [], []);
        for (var i = 0; i < args.Count; i++)
        {
            var word = args[i];
            var next = args.ElementAtOrDefault(i + 1);
            var parts = word.Split('=', 2);
            if (known.FirstOrDefault(option => option.Name.Equals(parts[0], StringComparison.OrdinalIgnoreCase)) is Option<string[]> flag)
            {
                var takesNext = parts.Length == 1 && next is [not '-', ..];
                split.AddFlag(flag, takesNext ? args[++i] : parts.ElementAtOrDefault(1));
            }
            else if (RedisUrl.HasScheme(word) || RedisUrl.OccursIn(parts[0]))
            {
                split.Errors.Add("A URL needs its flag: write --redis URL. It is not repeated here, because it may contain a password.");
            }
            else if (options.Contains(word) || split.IsCommandOrArgument(word))
            {
                split.Words.Add(word);
            }
            else
            {
                var takesNext = parts.Length == 1 && IsSettingValue(next, options);
                split.AddSetting(takesNext ? [word, args[++i]] : [word], options, settings);
            }
        }
        return split;
    }

    /// <summary>Joins the value to its flag, so that it is never taken for a command or a setting.</summary>
    private void AddFlag(Option flag, string? value)
    {
        if (string.IsNullOrEmpty(value))
        {
            Errors.Add($"{flag.Name} has no value. Write {flag.Name} {flag.HelpName}.");
        }
        else
        {
            Words.Add($"{flag.Name}={value}");
        }
    }

    /// <param name="words">The name, and the next word if that is its value.</param>
    private void AddSetting(string[] words, string[] options, IReadOnlyList<Setting> settings)
    {
        var name = words[0].Split('=')[0];
        var hasValue = words.Length == 2 || name != words[0];
        if (name is not ['-', '-', .. var path] || !settings.Has(path))
        {
            Errors.Add(DescribeUnknown(name, options, settings));
        }
        else if (hasValue)
        {
            Settings.AddRange(words);
        }
        else if (settings.Any(setting => setting.IsFlag && setting.Matches(path)))
        {
            Settings.Add($"{name}=true");
        }
        else
        {
            Errors.Add($"{name} has no value. Write {name}=VALUE.");
        }
    }

    /// <summary>"A:B=3" and "/A:B" are meant as settings. After manifests or board, "/tmp/a=b" is a folder.</summary>
    private bool IsCommandOrArgument(string word)
    {
        var resemblesSetting = word.Contains('=') || word.StartsWith('/');
        var takesFolder = Words.Contains(ManifestsCommand.CommandName) || Words.Contains(BoardCommand.CommandName);
        return !word.StartsWith('-') && (!resemblesSetting || takesFolder);
    }

    /// <summary>Any plain word counts, so that <c>--Lab:Reset no</c> is an error and deletes nothing.</summary>
    private static bool IsSettingValue(string? next, string[] options) => next is not (null or ['-', '-', ..]) && !options.Contains(next);

    private static string DescribeUnknown(string word, string[] options, IReadOnlyList<Setting> settings)
    {
        if (options.Contains(word))
        {
            return $"{word} takes no value.";
        }

        var name = word.TrimStart('-', '/');
        var longOptions = options.Where(option => option is ['-', '-', ..]).Select(option => option[2..]);
        if ((Spelling.FindNearest(name, longOptions) ?? settings.FindNearest(name)) is { } nearest)
        {
            return $"{word} is neither an option nor a setting. Did you mean --{nearest}?";
        }

        var help = name.Contains(':') ? "help settings" : "--help";
        return $"{word} is neither an option nor a setting. See demoapp {help}.";
    }
}
