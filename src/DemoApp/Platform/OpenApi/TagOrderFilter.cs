using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>Lists the tags of the walkthrough's calls first, because Swagger UI shows the tags in the document's order.</summary>
internal sealed class TagOrderFilter : IDocumentFilter
{
    private static readonly string[] Walkthrough = ["Operations", "Clusters", "Report", "Shop"];

    public void Apply(OpenApiDocument swaggerDoc, DocumentFilterContext context) =>
        swaggerDoc.Tags = swaggerDoc.Tags?.OrderBy(Rank).ToHashSet();

    private static int Rank(OpenApiTag tag) => Walkthrough.Contains(tag.Name) ? Array.IndexOf(Walkthrough, tag.Name) : Walkthrough.Length;
}
