using DemoApp.Kubernetes;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Features.Live;

/// <summary>Adds to the OpenAPI document what the types of the feed do not say.</summary>
internal sealed class LiveDocumentFilter : IDocumentFilter
{
    private static readonly (string Kind, Type Type)[] Messages =
    [
        ("snapshot", typeof(SnapshotMessage)), ("cluster", typeof(ClusterMessage)), ("operation", typeof(OperationMessage)),
        ("stop", typeof(StopMessage)), ("heartbeat", typeof(HeartbeatMessage)), ("progress", typeof(ProgressMessage)),
    ];

    public void Apply(OpenApiDocument swaggerDoc, DocumentFilterContext context)
    {
        var stream = swaggerDoc.Paths["/api/v1/live/stream"].Operations![HttpMethod.Get];
        var events = (OpenApiMediaType)stream.Responses!["200"].Content!["text/event-stream"];
        // This schema has no name, because NSwag would give that name to its class SnapshotMessage.
        events.Schema = DescribeMessages(context);

        // Swagger UI shows a response only once it has ended, so "Try it out" needs a limit.
        stream.Parameters!.OfType<OpenApiParameter>().Single(parameter => parameter.Name == "limit").Example = 3;

        // The serializer omits this field if it is null, so a client never gets a null.
        ((OpenApiSchema)swaggerDoc.Components!.Schemas![nameof(RecSnapshot)].Properties!["clusterRecovery"]).Type = JsonSchemaType.Boolean;
    }

    private static OpenApiSchema DescribeMessages(DocumentFilterContext context)
    {
        Dictionary<string, OpenApiSchemaReference> byKind = [];
        foreach (var (kind, type) in Messages)
        {
            byKind[kind] = (OpenApiSchemaReference)context.SchemaGenerator.GenerateSchema(type, context.SchemaRepository);
            // Validators ignore the discriminator, and every message would also fit StopMessage. An enum would prevent that too, but it
            // would change the type of kind in generated C# clients.
            ((OpenApiSchema)context.SchemaRepository.Schemas[type.Name].Properties!["kind"]).Pattern = $"^{kind}$";
        }

        return new()
        {
            Description = "A message of the live feed, which is the data of one server-sent event.",
            OneOf = [.. byKind.Values],
            Discriminator = new() { PropertyName = "kind", Mapping = byKind },
        };
    }
}
