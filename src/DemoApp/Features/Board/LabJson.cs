using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Board;

/// <summary>How the board reads a lab's answers. A lab can run on a participant's laptop, so each text and number has a limit.</summary>
internal static class LabJson
{
    private const int MaxTextLength = 1000;

    /// <summary>This is 30 years. The few fractional numbers that are milliseconds stay far below it too.</summary>
    private const double MaxSeconds = 1e9;

    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new TextConverter(), new SecondsConverter() },
    };

    private sealed class TextConverter : JsonConverter<string>
    {
        public override string Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            TypedText.Clean(reader.GetString()!, MaxTextLength);

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);
    }

    /// <summary>The serializer would read 1e999 as infinity, and then fail to write the whole board.</summary>
    private sealed class SecondsConverter : JsonConverter<double>
    {
        public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            var seconds = reader.GetDouble();
            return Math.Abs(seconds) <= MaxSeconds ? seconds : throw new JsonException("No lab has run for that long.");
        }

        public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options) => writer.WriteNumberValue(value);
    }
}
