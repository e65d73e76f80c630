using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DemoApp.Features.Live;

/// <summary>One message of the feed, written once and sent to all as the same bytes; not written while nobody reads.</summary>
internal sealed class LiveMessage
{
    public static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
        // TypedResults.Json would set a missing resolver, which throws if the feed has just used the options.
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };
    private readonly Lazy<byte[]> json;

    private LiveMessage(string id, long sequence, Func<byte[]> write) => (Id, Sequence, json) = (id, sequence, new(write));

    /// <summary><c>epoch-sequence</c>, to resume after.</summary>
    public string Id { get; }

    /// <summary>The state it belongs to.</summary>
    public long Sequence { get; }

    /// <summary>UTF-8, one object, no line break.</summary>
    public byte[] Json => json.Value;

    /// <param name="epoch">The run of the program.</param>
    /// <param name="sequence">The state it belongs to.</param>
    /// <param name="message">Immutable: it is written when it is first read.</param>
    /// <param name="options">How it is written; null: with everything.</param>
    public static LiveMessage Of<T>(string epoch, long sequence, T message, JsonSerializerOptions? options = null) =>
        new($"{epoch}-{sequence}", sequence, () => JsonSerializer.SerializeToUtf8Bytes(message, options ?? Options));

    /// <summary>Puts the message as it is into what a transport wraps around it.</summary>
    public sealed class AsWritten : JsonConverter<LiveMessage>
    {
        public override LiveMessage Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException("The live feed does not accept messages.");

        public override void Write(Utf8JsonWriter writer, LiveMessage value, JsonSerializerOptions options) =>
            writer.WriteRawValue(value.Json, skipInputValidation: true);
    }
}
