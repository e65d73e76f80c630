using System.Text;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Processes;

/// <summary>Keeps the last lines that a program printed, as plain text of bounded size.</summary>
internal sealed partial class OutputTail
{
    private const int MaxLines = 20, MaxLineLength = 400;

    private readonly Queue<StringBuilder> lines = new();

    /// <summary>Removes terminal escape sequences, and the characters that a terminal would act on or that XML forbids.</summary>
    public static string ToPlainText(string text) => Unprintable().Replace(text, "");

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
            return [.. lines.Select(line => ToPlainText($"{line}") + (line.Length == MaxLineLength ? "…" : "")).Where(line => line != "")];
        }
    }

    private StringBuilder Append(StringBuilder? line, char letter)
    {
        if (line is null)
        {
            lines.Enqueue(line = new());
            _ = lines.Count > MaxLines && lines.TryDequeue(out _);
        }
        return line.Length < MaxLineLength ? line.Append(letter) : line;
    }

    /// <summary>Matches CSI, OSC and other escape sequences of ECMA-48, control characters, and half a surrogate pair.</summary>
    [GeneratedRegex(
        @"\e\[[0-?]*[ -/]*[@-~]?|\e\][^\a\e]*(\a|\e\\)?|\e[ -/]*[0-~]|[\p{Cc}\uFFFE\uFFFF-[\t\n]]"
        + @"|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]")]
    private static partial Regex Unprintable();
}
