using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.OpenApi;

namespace DemoApp.Platform.OpenApi;

/// <summary>
/// The API in OpenAPI's words, and its page. What describes it is added to the program's services when somebody first asks: no page passes
/// through it, and no start pays for it.
/// </summary>
internal sealed class ApiDescription(IServiceCollection program)
{
    public static void Map(WebApplication app) => app.Use(next =>
    {
        var described = new Lazy<RequestDelegate>(() => app.Services.GetRequiredService<ApiDescription>().Build(app.Services, next));
        return http => (http.Request.Path.StartsWithSegments("/swagger", StringComparison.OrdinalIgnoreCase) ? described.Value : next)(http);
    });

    private RequestDelegate Build(IServiceProvider running, RequestDelegate next)
    {
        // The program's own are known here, so that none is taken for the body of a request; what is described is what runs.
        var services = new ServiceCollection().Add(program);
        services.AddSingleton(running.GetRequiredService<EndpointDataSource>());
        services.AddSingleton(running.GetRequiredService<ILoggerFactory>());
        services.AddEndpointsApiExplorer();
        services.AddSwaggerGen(o =>
        {
            o.SwaggerDoc("v1", new OpenApiInfo
            {
                Title = "DemoApp", Version = "v1",
                Description = "The database outage you can click: its live state, and the presenter's operations.",
            });
            o.AddSecurityDefinition(ApiConventions.Presenter, new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http, Scheme = "bearer",
                Description = "The presenter's passcode, or a cluster token if Presenter:ClusterTokens is true.",
            });
            o.OperationFilter<ApiConventions>();
        });
        var own = services.BuildServiceProvider();
        var pages = new ApplicationBuilder(own);
        pages.UseSwagger().UseSwaggerUI(o => o.SwaggerEndpoint("v1/swagger.json", "DemoApp v1"));
        pages.Run(http =>
        {
            http.RequestServices = (IServiceProvider)http.Items[this]!;
            return next(http);
        });
        var answer = pages.Build();
        return async http =>
        {
            await using var scope = own.CreateAsyncScope();
            http.Items[this] = http.RequestServices;
            http.RequestServices = scope.ServiceProvider;
            try
            {
                await answer(http);
            }
            finally
            {
                http.RequestServices = (IServiceProvider)http.Items[this]!;
            }
        };
    }
}
