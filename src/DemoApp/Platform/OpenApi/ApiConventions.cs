using System.Globalization;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>What holds for many calls and stands at none of them: who has to sign in, what is refused otherwise, and rate limits.</summary>
internal sealed class ApiConventions : IOperationFilter
{
    public const string Presenter = "presenter";

    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        var endpoint = context.ApiDescription.ActionDescriptor.EndpointMetadata;
        var isForPresenters = endpoint.OfType<IAuthorizeData>().Any();
        operation.Security = isForPresenters
            ? [new() { [new OpenApiSecuritySchemeReference(Presenter, context.Document)] = [] }] : [];
        if (isForPresenters)
        {
            Refused(operation, context, 401, "Not signed in as the presenter.");
            Refused(operation, context, 403, "A request from another site's page, or a right that is missing in a cluster.");
        }
        Refused(operation, context, 429, "Too many requests, or wrong passcodes, from this address. Retry-After says how long to wait.");
    }

    private static void Refused(OpenApiOperation operation, OperationFilterContext context, int status, string why)
    {
        var schema = context.SchemaGenerator.GenerateSchema(typeof(ProblemDetails), context.SchemaRepository);
        (operation.Responses ??= [])[status.ToString(CultureInfo.InvariantCulture)] = new OpenApiResponse
        {
            Description = why,
            Content = new Dictionary<string, IOpenApiMediaType> { ["application/problem+json"] = new OpenApiMediaType { Schema = schema } },
        };
    }
}
