using System.Text.Json;
using System.Text.Unicode;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>Identifies the object that a journal line changes, and locates the line in the file.</summary>
/// <param name="Start">The offset in the file.</param>
/// <param name="Length">The length in bytes, including the newline.</param>
internal readonly record struct JournalLine(long Version, string Collection, string Key, bool IsDeletion, long Start, int Length)
{
    /// <summary>Exceeds the deepest object that the API accepts, plus the line that wraps it.</summary>
    public const int MaxDepth = 1000;

    /// <returns>Null if the line is damaged.</returns>
    public static JournalLine? Read(ReadOnlySpan<byte> text, long start)
    {
        if (!Utf8.IsValid(text))
        {
            return null;
        }
        var (version, collection, key, hasObject, isHeader) = (default(long?), default(string), default(string), false, false);
        try
        {
            var json = new Utf8JsonReader(text, new JsonReaderOptions { MaxDepth = MaxDepth });
            if (!json.Read() || json.TokenType != JsonTokenType.StartObject)
            {
                return null;
            }
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                var name = json.GetString();
                json.Read();
                switch (name)
                {
                    case "v":
                        version = json.GetInt64();
                        break;
                    case "t":
                        collection = json.GetString();
                        break;
                    case "k":
                        key = json.GetString();
                        break;
                    case "o" when json.TokenType == JsonTokenType.StartObject:
                        hasObject = true;
                        json.Skip();
                        break;
                    case "format":
                        isHeader = true;
                        break;
                    default:
                        // A damaged "o" would read as a deletion.
                        return null;
                }
            }
            // This throws if anything follows the object.
            json.Read();
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or FormatException)
        {
            return null;
        }
        return version is { } v && collection is not null && key is not null && !(isHeader && hasObject)
            ? new(v, collection, key, !hasObject, start, text.Length + 1) : null;
    }
}
