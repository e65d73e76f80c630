using Microsoft.OpenApi;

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
                Description = "The database outage you can click: its live state, and the presenter's operations.",
            });
            options.AddSecurityDefinition(CommonResponsesFilter.SecurityScheme, new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description = "The presenter's passcode, or a cluster token if Presenter:ClusterTokens is true.",
            });
            options.CustomOperationIds(OperationIds.From);
            options.SupportNonNullableReferenceTypes();
            options.SchemaFilter<NullabilityFilter>();
            options.OperationFilter<CommonResponsesFilter>();
            options.OperationFilter<ValidateOnlyFilter>();
        });

    /// <summary>The UI gets a relative URL for the document, so that it also works under a path prefix.</summary>
    public static void UseOpenApiDocument(this IApplicationBuilder app) =>
        app.UseSwagger().UseSwaggerUI(options => options.SwaggerEndpoint("v1/swagger.json", "DemoApp v1"));
}
