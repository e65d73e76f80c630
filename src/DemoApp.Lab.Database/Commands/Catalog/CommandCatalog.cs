using System.Globalization;

namespace DemoApp.Lab.Database.Commands.Catalog;

/// <summary>A row of commands.tsv.</summary>
/// <param name="Name">The name in lower case. That of a subcommand is its command's, a bar, and its own.</param>
internal sealed record CommandDescription(
    string Name, int Arity, string Group, string[] Flags, string[] Categories, KeySpec[] KeySpecs, string Syntax, string Summary)
{
    /// <summary>The channels of sharded pub/sub have a key spec, but are no keys.</summary>
    public bool HasKeys => KeySpecs is [var first, ..] && !first.Flags.Contains("not_key");
}

/// <summary>Describes the commands that testdb accepts. COMMAND and the check of hash slots read it.</summary>
internal static class CommandCatalog
{
    private static readonly Dictionary<string, CommandDescription> ByName =
        Read().ToDictionary(command => command.Name, StringComparer.OrdinalIgnoreCase);

    private static readonly ILookup<string, CommandDescription> ByParent =
        ByName.Values.ToLookup(command => command.Name.Split('|') is [var parent, _] ? parent : "");

    /// <summary>The commands without their subcommands.</summary>
    public static IEnumerable<CommandDescription> Commands => ByParent[""];

    public static IEnumerable<CommandDescription> GetSubcommands(CommandDescription command) => ByParent[command.Name];

    public static CommandDescription? Find(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Finds the description of a whole command, or that of its subcommand if it has one.</summary>
    public static CommandDescription? Find(byte[][] args) =>
        Find(args[0].ToText()) is { } command && args.Length > 1 && ByParent.Contains(command.Name)
            ? Find($"{command.Name}|{args[1].ToText()}") ?? command
            : Find(args[0].ToText());

    private static IEnumerable<CommandDescription> Read()
    {
        using var reader = new StreamReader(typeof(CommandCatalog).Assembly.GetManifestResourceStream(typeof(KeySpec), "commands.tsv")!);
        while (reader.ReadLine() is { } line)
        {
            if (!line.StartsWith('#') && Array.ConvertAll(line.Split('\t'), cell => cell is "-" ? "" : cell) is var row)
            {
                var (arity, specs) = (int.Parse(row[1], CultureInfo.InvariantCulture), Array.ConvertAll(Words(row[5]), KeySpec.Parse));
                yield return new(row[0], arity, row[2], Words(row[3]), Words(row[4]), specs, row[6], row[7]);
            }
        }
    }

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
