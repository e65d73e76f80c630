using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.Waiting;

internal static class WaitingServices
{
    public static void AddWaitingCalls(this IServiceCollection services) => services
        .AddSingleton<WaitingCalls>()
        .ConfigureSwaggerGen(options => options.OperationFilter<PreferHeaderFilter>());

    /// <summary>Describes the header of an endpoint that uses <see cref="WaitingCalls"/>.</summary>
    /// <param name="subject">What the call waits for, such as "the operation".</param>
    public static RouteHandlerBuilder CanWaitFor(this RouteHandlerBuilder endpoint, string subject) =>
        endpoint.WithMetadata(new WaitMetadata(subject));

    private sealed record WaitMetadata(string Subject);

    private sealed class PreferHeaderFilter : IOperationFilter
    {
        public void Apply(OpenApiOperation operation, OperationFilterContext context)
        {
            if (context.ApiDescription.ActionDescriptor.EndpointMetadata.OfType<WaitMetadata>().FirstOrDefault() is not { } wait)
            {
                return;
            }

            operation.Parameters ??= [];
            operation.Parameters.Add(new OpenApiParameter
            {
                Name = WaitingCalls.Header,
                In = ParameterLocation.Header,
                Description = $"With `wait=60`, the call answers when {wait.Subject} has ended, or after 60 seconds (RFC 7240). "
                    + $"It waits for at most {WaitingCalls.MaxSeconds} seconds.",
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            });
        }
    }
}
