using System.CommandLine;
using System.CommandLine.Invocation;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>
/// Prints a command's <see cref="CliCommand.HelpText"/>. The library's layout cannot be changed: it has no examples and no groups of
/// options, and its overview would not fit a terminal of 80 by 24 characters.
/// </summary>
internal sealed class Help(AppFolders folders) : SynchronousCommandLineAction
{
    public const int Width = 80;

    /// <summary>Lists commands, arguments or options, each beside its description.</summary>
    public static string List(params Symbol[] symbols) => List(symbols, symbols.Max(symbol => GetLabel(symbol).Length) + 2, Width);

    /// <param name="labelWidth">The width of the first column, with its gap.</param>
    public static string List(IEnumerable<Symbol> symbols, int labelWidth, int width) => string.Join(
        '\n', symbols.SelectMany(symbol => Wrap($"  {GetLabel(symbol).PadRight(labelWidth)}", symbol.Description!, width)));

    /// <summary>Breaks a text into lines. The first starts with the prefix, and the others are indented as far.</summary>
    public static IEnumerable<string> Wrap(string prefix, string text, int width)
    {
        var room = width - prefix.Length;
        while (text.Length > 0)
        {
            var lastSpace = text.Length > room ? text.LastIndexOf(' ', room) : -1;
            var end = lastSpace > 0 ? lastSpace : text.Length;
            yield return prefix + text[..end];
            prefix = new(' ', prefix.Length);
            text = text[end..].TrimStart();
        }
    }

    public override int Invoke(ParseResult parseResult)
    {
        var root = (CliCommand)parseResult.RootCommandResult.Command;
        var command = (CliCommand)parseResult.CommandResult.Command;
        if (command != root && command.HelpText is { } text)
        {
            return parseResult.Print(text);
        }

        var topic = parseResult.CommandResult.Tokens is [var first, ..] ? first.Value : null;
        if (topic == "settings")
        {
            return parseResult.Print(SettingsHelp.GetText(folders));
        }

        var named = root.Subcommands.OfType<CliCommand>().FirstOrDefault(subcommand => subcommand.Name == topic);
        return parseResult.Print(named?.HelpText ?? root.HelpText!);
    }

    private static string GetLabel(Symbol symbol) => symbol switch
    {
        CliCommand command => command.Synopsis,
        Option option => $"{string.Join(", ", option.Aliases.Append(option.Name))} {option.HelpName}".TrimEnd(),
        _ => symbol.Name,
    };
}
