using System.Collections.Immutable;
using System.Text;
using System.Text.Json;

namespace DemoApp.Platform.Edge;

/// <summary>What the checks of a request know about its body. <see cref="RequestBodyMiddleware"/> provides it.</summary>
/// <param name="Fields">The top-level fields. If one of them is not valid Unicode, these are the fields before it.</param>
/// <param name="IsMalformed">Whether the body is anything but a whole JSON object. The endpoint reports that itself.</param>
internal sealed record RequestBody(string Text, ImmutableArray<JsonField> Fields, bool IsMalformed)
{
    public static RequestBody Empty { get; } = new("", [], IsMalformed: false);

    /// <summary>Stands for a body that was not read as JSON, such as a form or an oversized body.</summary>
    public static RequestBody Unread { get; } = new("", [], IsMalformed: true);

    public static RequestBody From(HttpContext http) => http.Features.Get<RequestBody>() ?? Unread;

    public static RequestBody Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.StartsWith(Encoding.UTF8.Preamble))
        {
            bytes = bytes[Encoding.UTF8.Preamble.Length..];
        }

        var text = Encoding.UTF8.GetString(bytes);
        List<JsonField> fields = [];
        try
        {
            foreach (var property in JsonElement.Parse(bytes).EnumerateObject())
            {
                fields.Add(JsonField.From(property));
            }
            return new(text, [.. fields], IsMalformed: false);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // JsonElement throws InvalidOperationException if the root is not an object, or if a string is not valid Unicode.
            return new(text, [.. fields], IsMalformed: true);
        }
    }
}

/// <param name="Value">The value as text, or null for JSON's null.</param>
/// <param name="Items">The items of an array as text. Any other value is its own only item.</param>
internal sealed record JsonField(string Name, string? Value, ImmutableArray<string> Items)
{
    public static JsonField From(JsonProperty property)
    {
        var (name, value) = (property.Name, property.Value);
        return value.ValueKind switch
        {
            JsonValueKind.Null => new(name, null, []),
            JsonValueKind.Array => new(name, $"{value}", [.. value.EnumerateArray().Select(item => $"{item}")]),
            _ => new(name, $"{value}", [$"{value}"]),
        };
    }
}
