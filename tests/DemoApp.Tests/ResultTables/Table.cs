using System.Runtime.CompilerServices;
using System.Text;
using DemoApp.Tests.Running;

namespace DemoApp.Tests.ResultTables;

/// <summary>
/// Checks a file in which each line without an indent is a row's input, and the indented lines below it are the row's result. Comments
/// begin with #. A field that is the same as in the row before is only named, so that a reader sees what a state changes.
/// </summary>
internal static class Table
{
    private const string Indent = "    ";

    /// <param name="compute">Returns the fields of a row's result. A field without a value is left out.</param>
    public static void Check(string file, Func<string, IEnumerable<Field>> compute, [CallerFilePath] string caller = "")
    {
        var path = Path.GetFullPath(file, Path.GetDirectoryName(caller)!);
        var text = new StringBuilder();
        Field[] above = [];
        foreach (var line in File.ReadAllLines(path).Where(line => !line.StartsWith(' ')))
        {
            text.AppendLine(line);
            if (line.StartsWith("##", StringComparison.Ordinal))
            {
                // The first row of a section shows its whole result.
                above = [];
            }

            if (line.Length > 0 && !line.StartsWith('#'))
            {
                Field[] fields = [.. compute(line).Where(field => field.Text.Length > 0)];
                AppendResult(text, fields, above);
                above = fields;
            }
        }
        Approved.Check(path, text.ToString());
    }

    private static void AppendResult(StringBuilder text, Field[] fields, Field[] above)
    {
        foreach (var field in fields.Except(above))
        {
            var label = $"{field.Name}: ";
            var lines = field.Text.Replace("\n", $"\n{Indent}{new string(' ', label.Length)}", StringComparison.Ordinal);
            text.Append(Indent).Append(label).AppendLine(lines);
        }

        if (fields.Intersect(above).Select(field => field.Name).ToArray() is [_, ..] unchanged)
        {
            text.Append(Indent).Append("as above: ").AppendJoin(", ", unchanged).AppendLine();
        }
    }
}

/// <summary>One part of a row's result.</summary>
internal sealed record Field(string Name, string Text)
{
    public static Field Lines(string name, params IEnumerable<string?> lines) =>
        new(name, string.Join('\n', lines.Where(line => !string.IsNullOrEmpty(line))));

    public static Field List(string name, params IEnumerable<string?> items) => new(name, Join(items));

    public static string Join(params IEnumerable<string?> items) => string.Join(", ", items.Where(item => !string.IsNullOrEmpty(item)));

    /// <summary>Returns the word for a flag that is set, and otherwise null.</summary>
    public static string? If(bool isSet, string word) => isSet ? word : null;
}
