using System.Xml.Linq;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Platform.OpenApi;

/// <summary>Serves the OpenAPI document and Swagger UI under <c>/swagger</c>.</summary>
internal static class OpenApiServices
{
    public static IServiceCollection AddOpenApiDocument(this IServiceCollection services) => services
        .AddEndpointsApiExplorer()
        .AddSwaggerGen(options =>
        {
            options.SwaggerDoc("v1", new OpenApiInfo
            {
                Title = "DemoApp",
                Version = "v1",
                // Swagger UI opens a Markdown link in a new tab, which is not authorized. So these are HTML links to its elements.
                Description = """
                    The database outage you can click. To break a cluster:

                    1. Press **Authorize**, and enter the passcode that DemoApp printed.
                    2. Open <a href="#operations-Operations-postOperations">POST /api/v1/operations</a>, and try out the example `break`.
                    3. Watch `health` in <a href="#operations-Clusters-getClusters">GET /api/v1/clusters</a>.
                    4. Send the example `reset`, and then read <a href="#operations-Report-getReport">GET /api/v1/report</a>.
                    """,
            });
            options.AddSecurityDefinition(CommonResponsesFilter.SecurityScheme, new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description = "The presenter's passcode, or a cluster token if Presenter:ClusterTokens is true.",
            });
            options.CustomOperationIds(OperationIds.From);
            options.SupportNonNullableReferenceTypes();
            // OpenAPI 3.0 ignores the siblings of a reference, such as its description.
            options.UseAllOfToExtendReferenceSchemas();
            var comments = XDocument.Load(Path.Combine(AppContext.BaseDirectory, "DemoApp.xml"));
            options.IncludeXmlComments(() => new(comments.CreateReader()));
            options.SchemaFilter<EnumDescriptionFilter>(comments);
            options.SchemaFilter<ProblemSchemaFilter>();
            options.SchemaFilter<NullabilityFilter>();
            options.OperationFilter<CommonResponsesFilter>();
            options.OperationFilter<ValidateOnlyFilter>();
            options.DocumentFilter<TagOrderFilter>();
        })
        // This filter runs last, because those of the features add schemas.
        .PostConfigure<SwaggerGenOptions>(options => options.DocumentFilter<OpenResponsesFilter>());

    /// <summary>The UI gets a relative URL for the document, so that it also works under a path prefix.</summary>
    public static void UseOpenApiDocument(this IApplicationBuilder app) => app
        // Linters want a server. Its URL is empty instead of "/", for which NSwag would drop the constructor's parameter baseUrl.
        .UseSwagger(
            options => options.PreSerializeFilters.Add((document, request) => document.Servers = [new() { Url = request.PathBase }]))
        .UseSwaggerUI(options =>
        {
            options.SwaggerEndpoint("v1/swagger.json", "DemoApp v1");
            options.InjectJavascript("../js/swagger/open-call.js", type: "module");
        });
}
