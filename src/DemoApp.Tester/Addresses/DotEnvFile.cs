using System.Text;
using System.Text.RegularExpressions;
using dotenv.net;

namespace DemoApp.Tester.Addresses;

/// <summary>The variables of a <c>.env</c> file, as Node.js and its package dotenv read them. Nothing is loaded or expanded.</summary>
/// <param name="Name">The path as the output shows it.</param>
internal sealed partial record DotEnvFile(string Name, IReadOnlyDictionary<string, string> Variables)
{
    /// <summary>A later one wins over an earlier one, as in Next.js.</summary>
    public static readonly IReadOnlyList<string> UsualNames = [".env", ".env.development", ".env.local"];

    /// <exception cref="AppTestException">The file cannot be read.</exception>
    public static DotEnvFile Read(string file) => new(SettingsFile.GetName(file), SettingsFile.Read(file, Parse));

    /// <summary>
    /// The library gets one line at a time. Otherwise a quote that it takes for open, as in <c>"C:\"</c>, would hide the addresses below.
    /// </summary>
    private static Dictionary<string, string> Parse(string text)
    {
        Dictionary<string, string> variables = [];
        foreach (var assignment in text.Split('\r', '\n').Select(line => Assignment().Match(line)).Where(match => match.Success))
        {
            variables[assignment.Groups["name"].Value] = ParseValue(assignment.Groups["value"].Value);
        }
        return variables;
    }

    private static string ParseValue(string text)
    {
        using var line = new MemoryStream(Encoding.UTF8.GetBytes($"VALUE={text}"));
        try
        {
            return DotEnv.Fluent().WithEnvStreams(line).WithTrimValues().Read()["VALUE"];
        }
        catch (ArgumentException)
        {
            // The quote closes in a later line, or never. The first line is enough to tell an address.
            return text[1..];
        }
    }

    /// <summary>Has what Node.js knows and the library does not: <c>NAME: VALUE</c>, backticks, and a comment without a space.</summary>
    [GeneratedRegex(
        """\A\s*(export\s+)?(?<name>[\w.-]+)(\s*=|:\s)\s*(`(?<value>[^`]*)|(?<value>["'].*|[^#]*))""", RegexOptions.ExplicitCapture)]
    private static partial Regex Assignment();
}
