using System.Buffers;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store.Journals;

namespace DemoApp.Lab.KubeApi.Store;

/// <summary>Estimates the memory of a stored object.</summary>
internal static class ObjectSize
{
    private const int BytesPerCharacter = 2, BytesPerToken = 64;

    /// <summary>Counts in the object's JSON, because a walk would build the nodes of an object that has only been read from disk.</summary>
    public static long Estimate(JsonObject obj)
    {
        var json = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(json))
        {
            obj.WriteTo(writer);
        }

        var reader = new Utf8JsonReader(json.WrittenSpan, new JsonReaderOptions { MaxDepth = JournalLine.MaxDepth });
        var bytes = (long)json.WrittenCount * BytesPerCharacter;
        while (reader.Read())
        {
            bytes += BytesPerToken;
        }
        return bytes;
    }
}
