using System.Globalization;
using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using DemoApp.Features.Mcp.Tools;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>Creates the tools from their classes. The library's <c>WithTools</c> has no way to add <see cref="OperationSchema"/>.</summary>
internal sealed class McpToolCatalog
{
    private static readonly Type[] ToolTypes =
        [typeof(StatusTools), typeof(GuideTools), typeof(HistoryTools), typeof(OperationTools), typeof(FindingTools), typeof(DrillTools)];

    /// <summary>Tool results are never embedded in HTML, so they can do without the escaping that makes them hard to read.</summary>
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(), new ShortTimeConverter() },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public IReadOnlyList<McpServerTool> Tools { get; } = [.. ToolTypes.SelectMany(CreateTools)];

    private static IEnumerable<McpServerTool> CreateTools(Type type) =>
        from method in type.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
        where method.IsDefined(typeof(McpServerToolAttribute))
        select OperationSchema.Describe(
            McpServerTool.Create(
                method, call => ActivatorUtilities.CreateInstance(call.Services!, type), new() { SerializerOptions = Json }));

    /// <summary>Writes times to a tenth of a second, because further digits only cost the assistant tokens.</summary>
    private sealed class ShortTimeConverter : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetDateTimeOffset();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.f'Z'", CultureInfo.InvariantCulture));
    }
}
