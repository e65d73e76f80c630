using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Mvc;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>Describes the framework's problem type, and adds the fields that DemoApp writes as its extensions.</summary>
internal sealed class ProblemSchemaFilter : ISchemaFilter
{
    private static readonly (string Name, string Description)[] Fields =
    [
        ("type", "A link to the meaning of the status, or about:blank."),
        ("title", "Names the problem for people."),
        ("status", "The HTTP status."),
        ("detail", "Tells a person what to do. Its wording may change."),
        ("instance", "The path of the request."),
        ("kind", "NotReachable (500) or NoAnswer (504) if the shop's database is down, Unexpected for a bug, and otherwise Rejected."),
        ("confirm", "Is present if only a confirmation is missing. Repeat the request with this field and value."),
        ("operation", "The path of the running operation that is in the way."),
        ("traceId", "Finds the request in exported traces. It is also the header X-Trace-Id."),
    ];

    public void Apply(IOpenApiSchema schema, SchemaFilterContext context)
    {
        if (context.Type != typeof(ProblemDetails) || schema is not OpenApiSchema { Properties: { } properties })
        {
            return;
        }
        properties["request"] = new OpenApiSchema
        {
            AllOf = [context.SchemaGenerator.GenerateSchema(typeof(RequestFacts), context.SchemaRepository)],
            Description = "What happened to the request. It is present if the shop's database is down.",
        };
        foreach (var (name, description) in Fields)
        {
            properties.TryAdd(name, new OpenApiSchema { Type = JsonSchemaType.String });
            properties[name].Description = description;
        }
    }
}
