using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>
/// Leaves the parameter <c>validateOnly</c> out of the document. It changes the type of a call's response, and a generated method has only
/// one return type. Generated clients use the calls that end in <c>/plan</c> instead.
/// </summary>
internal sealed class ValidateOnlyFilter : IOperationFilter
{
    public void Apply(OpenApiOperation operation, OperationFilterContext context) =>
        operation.Parameters = operation.Parameters?.Where(parameter => parameter.Name != "validateOnly").ToList();
}
