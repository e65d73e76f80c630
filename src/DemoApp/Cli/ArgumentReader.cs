using System.CommandLine;
using DemoApp.Common;
using DemoApp.Platform.Settings;

namespace DemoApp.Cli;

/// <summary>
/// Prepares the arguments for System.CommandLine, which cannot know the settings: their names are open-ended, as in
/// <c>--Clusters:7:Name</c>, and a value may look like a command. Each setting becomes a value of <see cref="StartFlags.SettingName"/>.
/// </summary>
internal sealed class ArgumentReader(CliCommand root, IReadOnlyList<Setting> settings)
{
    private readonly CliCommand root = root;
    private readonly Option[] known =
    [
        .. root.Subcommands.Prepend(root).Where(command => command is not TestCommand)
            .SelectMany(command => command.Options).Where(option => !option.Hidden),
    ];

    private readonly List<string> options = [];
    private readonly List<string> operands = [];

    /// <summary>The command that the arguments name, or else the root.</summary>
    public CliCommand Command { get; private set; } = root;

    /// <summary>A message for each word that is not understood. None repeats a value, which may be a secret.</summary>
    public List<string> Errors { get; } = [];

    /// <returns>The command, then its options in the form <c>--name=value</c>, and then its operands.</returns>
    public string[] Read(string[] args)
    {
        var unread = new Queue<string>(args);
        // The test takes no settings, so the library reads all that follows its name.
        while (Command is not TestCommand && unread.TryDequeue(out var word))
        {
            ReadWord(word, unread);
        }

        var byAcceptance = options.ToLookup(option => Has(Command, GetName(option)) || IsGlobal(option));
        Errors.AddRange(byAcceptance[false].Select(option => DescribeMisplaced(GetName(option))).Distinct());
        string[] name = Command == root ? [] : [Command.Name];
        string[] separator = operands is [] ? [] : ["--"];
        return [.. name, .. byAcceptance[true], .. separator, .. operands, .. unread];
    }

    private static string GetName(string word) => word.Split('=')[0];

    private static bool Has(Command command, string name) => command.Options.Any(option => option.Name == name);

    private static bool IsNamed(Option option, string word) => option.Name == word || option.Aliases.Contains(word);

    private bool IsGlobal(string word) => root.Options.Any(option => option.Recursive && IsNamed(option, word));

    private bool IsOption(string word) => known.Any(option => IsNamed(option, word));

    private void ReadWord(string word, Queue<string> unread)
    {
        var (name, value) = (GetName(word), word.Split('=', 2).ElementAtOrDefault(1));
        var next = unread.FirstOrDefault();
        if (known.OfType<Flag>().FirstOrDefault(flag => flag.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } flag)
        {
            AddFlag(flag, value is null && next is [not '-', ..] ? unread.Dequeue() : value);
        }
        else if (RedisUrl.HasScheme(word) || RedisUrl.OccursIn(name))
        {
            Errors.Add("A URL needs its flag: write --redis URL. It is not repeated here, because it may contain a password.");
        }
        else if (IsOption(word))
        {
            options.Add(word);
        }
        else if (IsCommandOrOperand(word))
        {
            AddCommandOrOperand(word);
        }
        else
        {
            AddSetting(name, value is null && IsSettingValue(next) ? unread.Dequeue() : value);
        }
    }

    /// <summary>"A:B=3" and "/A:B" are meant as settings. After manifests or board, "/tmp/a=b" is a folder.</summary>
    private bool IsCommandOrOperand(string word)
    {
        var resemblesSetting = word.Contains('=') || word.StartsWith('/');
        return !word.StartsWith('-') && (!resemblesSetting || Command is ManifestsCommand or BoardCommand);
    }

    /// <summary>Any plain word counts, so that <c>--Lab:Reset no</c> is an error and deletes nothing.</summary>
    private bool IsSettingValue(string? next) => next is not (null or ['-', '-', ..]) && !IsOption(next);

    private void AddCommandOrOperand(string word)
    {
        if (operands is [] && Command.Subcommands.FirstOrDefault(command => command.Name == word) is CliCommand named)
        {
            Command = named;
        }
        else
        {
            operands.Add(word);
        }
    }

    private void AddFlag(Flag flag, string? value)
    {
        if (string.IsNullOrEmpty(value))
        {
            Errors.Add($"{flag.Name} has no value. Write {flag.Name} {flag.Example}.");
        }
        else
        {
            options.Add($"{flag.Name}={value}");
        }
    }

    private void AddSetting(string name, string? value)
    {
        if (name is not ['-', '-', .. var path] || !settings.Has(path))
        {
            Errors.Add(DescribeUnknown(name));
        }
        else if (value is not null || settings.Any(setting => setting.IsFlag && setting.Matches(path)))
        {
            options.Add($"{StartFlags.SettingName}={name}={value ?? "true"}");
        }
        else
        {
            Errors.Add($"{name} has no value. Write {name}=VALUE.");
        }
    }

    private string DescribeMisplaced(string name)
    {
        if (Has(root, name))
        {
            return Command.DescribeUnsupported(name);
        }
        return $"{name} only works with the {root.Subcommands.First(command => Has(command, name)).Name} command.";
    }

    private string DescribeUnknown(string word)
    {
        if (IsOption(word))
        {
            return $"{word} takes no value.";
        }

        var name = word.TrimStart('-', '/');
        if ((Spelling.FindNearest(name, known.Select(option => option.Name[2..])) ?? settings.FindNearest(name)) is { } nearest)
        {
            return $"{word} is neither an option nor a setting. Did you mean --{nearest}?";
        }

        var help = name.Contains(':') ? "help settings" : "--help";
        return $"{word} is neither an option nor a setting. See demoapp {help}.";
    }
}
