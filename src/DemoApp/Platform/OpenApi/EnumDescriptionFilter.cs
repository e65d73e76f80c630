using System.Xml.Linq;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>Lists the summary of each value in an enum's description, because OpenAPI has no field for it.</summary>
internal sealed class EnumDescriptionFilter(XDocument comments) : ISchemaFilter
{
    private readonly ILookup<string?, string?> summaries = comments.Descendants("member")
        .ToLookup(member => member.Attribute("name")?.Value, member => member.Element("summary")?.Value.Trim());

    public void Apply(IOpenApiSchema schema, SchemaFilterContext context)
    {
        var type = Nullable.GetUnderlyingType(context.Type) ?? context.Type;
        if (type.IsEnum && schema.Enum is { } values)
        {
            var lines = from value in values.Zip(Enum.GetNames(type), (json, name) => (Json: json, Name: name))
                        from summary in summaries[$"F:{type.FullName}.{value.Name}"]
                        select $"- `{value.Json}`: {summary}";
            schema.Description = $"{schema.Description}\n\n{string.Join('\n', lines)}".Trim();
        }
    }
}
