using System.Text;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Processes;

/// <summary>Keeps the last lines that a program printed, as plain text of bounded size.</summary>
internal sealed partial class OutputTail
{
    private const int MaxLines = 20, MaxLineLength = 400;

    private readonly Queue<StringBuilder> lines = new();

    /// <summary>A long stack trace pushes out the line that names its exception, so the last such line is kept.</summary>
    private string? droppedError;

    /// <summary>Removes terminal escape sequences, and the characters that a terminal would act on or that XML forbids.</summary>
    public static string ToPlainText(string text) => Unprintable().Replace(text, "");

    /// <summary>Puts the lines under a heading, unless there are none.</summary>
    /// <param name="whose">Begins the heading.</param>
    public static string[] Quote(string whose, string[] lines) =>
        lines is [] ? [] : [$"{whose} last output:", .. lines.Select(line => $"  | {line}")];

    public static bool NamesException(string line) => ErrorLine().IsMatch(line);

    /// <summary>Reads until the stream ends. It does not wait for the end of a line, which may never come.</summary>
    public async Task ReadAsync(TextReader reader)
    {
        var buffer = new char[4096];
        StringBuilder? line = null;
        while (await reader.ReadAsync(buffer) is > 0 and var count)
        {
            lock (lines)
            {
                foreach (var letter in buffer.AsSpan(0, count))
                {
                    line = letter is '\n' or '\r' ? null : Append(line, letter);
                }
            }
        }
    }

    public string[] GetLines()
    {
        lock (lines)
        {
            string[] tail = [.. lines.Select(Format).Where(line => line != "")];
            return droppedError is null || tail.Any(NamesException) ? tail : [droppedError, "…", .. tail];
        }
    }

    private static string Format(StringBuilder line) => ToPlainText($"{line}") + (line.Length == MaxLineLength ? "…" : "");

    private StringBuilder Append(StringBuilder? line, char letter)
    {
        if (line is null)
        {
            lines.Enqueue(line = new());
            var dropped = lines.Count > MaxLines ? Format(lines.Dequeue()) : "";
            if (NamesException(dropped))
            {
                droppedError = dropped;
            }
        }
        return line.Length < MaxLineLength ? line.Append(letter) : line;
    }

    /// <summary>Matches a line that names an exception, and is not indented as the frames of a stack trace are.</summary>
    [GeneratedRegex(@"^(?!\s).*(Error|Exception)\b|^panic:")]
    private static partial Regex ErrorLine();

    /// <summary>Matches CSI, OSC and other escape sequences of ECMA-48, control characters, and half a surrogate pair.</summary>
    [GeneratedRegex(
        @"\e\[[0-?]*[ -/]*[@-~]?|\e\][^\a\e]*(\a|\e\\)?|\e[ -/]*[0-~]|[\p{Cc}\uFFFE\uFFFF-[\t\n]]"
        + @"|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]")]
    private static partial Regex Unprintable();
}
