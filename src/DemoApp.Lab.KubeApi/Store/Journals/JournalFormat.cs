using System.Text;
using System.Text.Json;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>
/// The first line of a journal states its format version. A journal without that header has version 1: release 22e7004 wrote none, and it
/// reads the header as the deletion of an object that does not exist.
/// </summary>
public static class JournalFormat
{
    public const int Newest = 1;

    public static readonly byte[] Header = Encoding.UTF8.GetBytes($$"""{"v":0,"t":"","k":"","format":{{Newest}}}""" + "\n");

    private const int MaxHeaderLength = 4096;

    /// <summary>Returns the version in the header, or null if the header or the file is missing.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static int? ReadVersion(string path)
    {
        if (!File.Exists(path))
        {
            return null;
        }
        var start = new byte[MaxHeaderLength];
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        var read = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        var end = start.AsSpan(0, read).IndexOf((byte)'\n');
        return end < 0 ? null : ReadVersion(start.AsSpan(0, end));
    }

    private static int? ReadVersion(ReadOnlySpan<byte> line)
    {
        try
        {
            var json = new Utf8JsonReader(line);
            return JsonElement.TryParseValue(ref json, out var first) && first is { ValueKind: JsonValueKind.Object } named
                && named.TryGetProperty("format", out var format) && format.ValueKind == JsonValueKind.Number
                && format.TryGetInt32(out var version) ? version : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
