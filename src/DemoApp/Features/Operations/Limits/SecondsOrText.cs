using System.Text.Json;
using System.Text.Json.Serialization;

namespace DemoApp.Features.Operations.Limits;

/// <summary>A duration on the wire: a number of seconds, or text. What it means is read later, where a mistake can be explained.</summary>
internal sealed class SecondsOrText : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.TokenType switch
    {
        JsonTokenType.String => reader.GetString(),
        JsonTokenType.Number => System.Text.Encoding.UTF8.GetString(reader.ValueSpan),
        _ => throw new JsonException("A duration must be a number of seconds or text such as \"PT2M\"."),
    };

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);
}
