using System.Text.Json.Nodes;
using DemoApp.Features.Operations.Model;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Features.Operations.Api;

/// <summary>Describes the kinds and their fields in the OpenAPI document, in place of the XML comments of their C# types.</summary>
internal sealed class OperationSchemaFilter : ISchemaFilter
{
    public void Apply(IOpenApiSchema schema, SchemaFilterContext context)
    {
        if (context.Type == typeof(OperationKind) && context.MemberInfo?.Name == nameof(OperationView.Kind))
        {
            // With an enum, a client that was generated today could not read the operations of a later release.
            var names = string.Join(", ", OperationKinds.All.Select(kind => $"`{kind}`"));
            schema.Description = $"The kind of operation: {names}. A later release may add kinds.";
        }
        else if (context.Type == typeof(OperationRequest) && schema is OpenApiSchema { Properties: { } properties } request)
        {
            request.Description = "What an operation is asked to do. Each kind accepts only its own fields.";
            request.Required = new HashSet<string> { "kind" };
            properties["kind"] = new OpenApiSchema
            {
                Type = JsonSchemaType.String,
                Description = OperationKinds.Manual,
                Enum = [.. OperationKinds.All.Select(kind => JsonValue.Create(kind.Name))],
            };
            foreach (var field in OperationKinds.Fields)
            {
                properties[field.Name] = Describe(field, context);
            }
        }
    }

    private static OpenApiSchema Describe(OperationField field, SchemaFilterContext context)
    {
        if (field.IsDuration)
        {
            // NSwag takes the first alternative that is not nullable, so its property stays a string.
            OpenApiSchema text = new() { Type = JsonSchemaType.String };
            OpenApiSchema seconds = new() { Type = JsonSchemaType.Number | JsonSchemaType.Null };
            return new() { Description = field.Description, OneOf = [text, seconds] };
        }

        var described = (OpenApiSchema)context.SchemaGenerator.GenerateSchema(field.Type, context.SchemaRepository);
        (described.Description, described.Type) = (field.Description, described.Type | JsonSchemaType.Null);
        return described;
    }
}
