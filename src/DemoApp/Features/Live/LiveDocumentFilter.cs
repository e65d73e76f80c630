using DemoApp.Kubernetes;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Features.Live;

/// <summary>Adds to the OpenAPI document what the types of the feed do not say.</summary>
internal sealed class LiveDocumentFilter : IDocumentFilter
{
    public void Apply(OpenApiDocument swaggerDoc, DocumentFilterContext context)
    {
        // No call returns these types, but the stream and the hub send them.
        foreach (var message in (Type[])[typeof(ClusterMessage), typeof(OperationMessage), typeof(StopMessage), typeof(HeartbeatMessage)])
        {
            context.SchemaGenerator.GenerateSchema(message, context.SchemaRepository);
        }

        // HiddenStory omits this field for callers from whom the cause is hidden.
        swaggerDoc.Components!.Schemas![nameof(RecSnapshot)].Required!.Remove("clusterRecovery");

        // Swagger UI shows a response only once it has ended, so "Try it out" needs a limit.
        var stream = swaggerDoc.Paths["/api/v1/live/stream"].Operations![HttpMethod.Get];
        stream.Parameters!.OfType<OpenApiParameter>().Single(parameter => parameter.Name == "limit").Example = 3;
    }
}
