using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>
/// Leaves the parameter <c>validateOnly</c> out of the document. It changes the type of a call's response, and a generated method has only
/// one return type. Generated clients use the calls that end in <c>/plan</c> instead.
/// </summary>
internal sealed class ValidateOnlyFilter : IOperationFilter
{
    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        if (operation.Parameters?.FirstOrDefault(parameter => parameter.Name == "validateOnly") is { } parameter)
        {
            operation.Parameters.Remove(parameter);
            // Generators prefer a literal 200 to 202, so the plan's status is declared as a range.
            (operation.Responses ??= [])["2XX"] = new OpenApiResponse { Description = "200 and the plan, for ?validateOnly=true." };
        }
    }
}
