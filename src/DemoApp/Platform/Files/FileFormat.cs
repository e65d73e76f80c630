using System.Text.Json;

namespace DemoApp.Platform.Files;

/// <summary>
/// Every JSON file of the program names the version of its format in the field <c>format</c>. Files of the first release have none.
/// </summary>
internal static class FileFormat
{
    private const int First = 1;

    /// <param name="newest">The highest version this program reads.</param>
    /// <param name="name">The file's name, for the message.</param>
    /// <exception cref="NewerFormatException">A later release wrote the file.</exception>
    public static void Check(JsonElement content, int newest, string name)
    {
        var format = ReadVersion(content);
        if (format > newest)
        {
            throw new NewerFormatException(
                $"{name} has format {format}, written by a newer DemoApp; this one reads formats up to {newest}. It is left unchanged.");
        }
    }

    private static int ReadVersion(JsonElement content)
    {
        if (content.ValueKind != JsonValueKind.Object || !content.TryGetProperty("format", out var format))
        {
            return First;
        }
        return format.ValueKind == JsonValueKind.Number && format.TryGetInt32(out var version) ? version : First;
    }
}

internal sealed class NewerFormatException(string message) : Exception(message);
