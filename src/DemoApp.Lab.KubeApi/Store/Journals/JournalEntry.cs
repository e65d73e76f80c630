using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>One object as a journal keeps it; <paramref name="Object"/> is null where it was deleted.</summary>
/// <param name="Collection">Group and plural, such as <c>apps/statefulsets</c>.</param>
/// <param name="Key">Namespace and name.</param>
internal sealed record JournalEntry(long Version, string Collection, string Key, JsonObject? Object)
{
    /// <summary>Reads lines of a journal that are known to be whole.</summary>
    public static IReadOnlyList<JournalEntry> Read(string path, IReadOnlyList<JournalLine> lines)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        return [.. lines.Select(line => new JournalEntry(
            line.Version, line.Collection, line.Key, line.IsDeletion ? null : ObjectOf(file, line)))];
    }

    private static JsonObject? ObjectOf(SafeFileHandle file, JournalLine line)
    {
        var text = new byte[line.Length];
        RandomAccess.Read(file, text, line.Start);
        return JsonNode.Parse(text, documentOptions: new() { MaxDepth = JournalLine.MaxDepth })!["o"]!.DeepClone().AsObject();
    }

    /// <summary>The entry as a line of the file, its end included.</summary>
    public byte[] ToLine()
    {
        using var buffer = new MemoryStream(1024);
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteNumber("v", Version);
            json.WriteString("t", Collection);
            json.WriteString("k", Key);
            if (Object is { } obj)
            {
                json.WritePropertyName("o");
                obj.WriteTo(json);
            }
            json.WriteEndObject();
        }
        buffer.WriteByte((byte)'\n');
        return buffer.ToArray();
    }
}
