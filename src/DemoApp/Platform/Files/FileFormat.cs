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
        var format = content.ValueKind == JsonValueKind.Object && content.TryGetProperty("format", out var named)
            && named.ValueKind == JsonValueKind.Number && named.TryGetInt32(out var number) ? number : First;
        if (format > newest)
        {
            throw new NewerFormatException(
                $"{name} has format {format}, written by a newer DemoApp; this one reads formats up to {newest}. It is left unchanged.");
        }
    }
}

internal sealed class NewerFormatException(string message) : Exception(message);
