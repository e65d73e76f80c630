using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DemoApp.Features.Mcp;

/// <summary>To a tenth of a second: an assistant pays for each digit it reads.</summary>
internal sealed class ShortTimeConverter : JsonConverter<DateTimeOffset>
{
    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetDateTimeOffset();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.f'Z'", CultureInfo.InvariantCulture));
}
