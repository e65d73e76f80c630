using System.Globalization;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>Adds to each operation what middleware causes: the security requirement, and the common error responses.</summary>
internal sealed class CommonResponsesFilter : IOperationFilter
{
    public const string SecurityScheme = "presenter";

    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        var metadata = context.ApiDescription.ActionDescriptor.EndpointMetadata;
        var requiresPresenter = metadata.OfType<IAuthorizeData>().Any();
        OpenApiSecurityRequirement passcode = new() { [new OpenApiSecuritySchemeReference(SecurityScheme, context.Document)] = [] };
        // Many reads tell a presenter more, and clients send the passcode only where it is declared. The empty requirement makes it
        // optional.
        operation.Security = requiresPresenter ? [passcode] : [passcode, []];
        if (requiresPresenter)
        {
            AddProblem(operation, context, 401, "Not signed in as the presenter.");
            AddProblem(operation, context, 403, "A cross-site request, or a missing permission in a cluster.");
        }
        if (operation.RequestBody is not null)
        {
            AddProblem(operation, context, 415, "The body is not JSON in UTF-8.");
        }

        var hasQuery = operation.Parameters?.Any(parameter => parameter.In == ParameterLocation.Query) == true;
        if (hasQuery || context.ApiDescription.HttpMethod != HttpMethods.Get)
        {
            AddProblem(operation, context, 400, "The request is malformed. The detail names the field or the parameter.");
        }

        AddProblem(
            operation, context, 429, "Too many requests, or wrong passcodes, from this address. Retry-After says how long to wait.");
    }

    private static void AddProblem(OpenApiOperation operation, OperationFilterContext context, int status, string description)
    {
        var schema = context.SchemaGenerator.GenerateSchema(typeof(ProblemDetails), context.SchemaRepository);
        (operation.Responses ??= [])[status.ToString(CultureInfo.InvariantCulture)] = new OpenApiResponse
        {
            Description = description,
            Content = new Dictionary<string, IOpenApiMediaType> { ["application/problem+json"] = new OpenApiMediaType { Schema = schema } },
        };
    }
}
