using System.Text.Json;
using System.Xml;

namespace DemoApp.Tester.Addresses;

/// <summary>Reads one of the application's files.</summary>
internal static class SettingsFile
{
    private const int MaxMegabytes = 16;

    /// <summary>Returns the path as the output shows it.</summary>
    public static string GetName(string file) => Path.GetRelativePath(Environment.CurrentDirectory, file);

    /// <exception cref="AppTestException">It cannot be read. The parser's message is left out, because it may quote a password.</exception>
    public static T Read<T>(string file, Func<string, T> parse)
    {
        try
        {
            if (new FileInfo(file).Length > MaxMegabytes << 20)
            {
                throw Refuse($"it has more than {MaxMegabytes} MB");
            }
            return parse(File.ReadAllText(file));
        }
        catch (JsonException e)
        {
            throw Refuse($"line {e.LineNumber + 1} is no valid JSON");
        }
        catch (XmlException e)
        {
            throw Refuse($"line {Math.Max(e.LineNumber, 1)} is no valid XML");
        }
        catch (FormatException)
        {
            throw Refuse("it is no JSON object, or has a key twice");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw Refuse(e.Message.TrimEnd('.'));
        }

        AppTestException Refuse(string reason) =>
            new($"Cannot read {GetName(file)}: {reason}. Correct the file, because the test looks for the settings of Redis in it.");
    }
}
