using DemoApp.Platform.Assets;
using DemoApp.Platform.Waiting;
using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Platform.Edge;

/// <summary>Sets up the HTTP edge: trusted proxies, host names, and the limits on requests and connections.</summary>
internal static class EdgeServices
{
    public static WebApplicationBuilder AddEdge(this WebApplicationBuilder builder)
    {
        builder.Services.AddTrustedProxies(builder.Configuration);
        builder.Services.AddSingleton<LocalHostNames>();
        builder.Services.AddClientRateLimiter(builder.Configuration);
        builder.Services.Configure<FormOptions>(RequestBodyMiddleware.ApplyFormLimits);
        builder.WebHost.ConfigureKestrel(options => ServerLimits.Apply(options, builder.Configuration.HasTrustedProxies()));
        builder.WebHost.ConfigureKestrel(
            options => options.ConfigureEndpointDefaults(endpoint => endpoint.Use(LoadSheddingMiddleware.MarkExcessConnections)));
        // This category logs URLs with their query, which would reveal the presenter's one-time link.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Warning);
        builder.Services.AddPathPrefix();
        builder.Services.AddWaitingCalls();
        builder.Services.AddWebAssets();
        return builder;
    }

    /// <summary>Must run first, so that later middleware sees the client's address in place of the proxy's.</summary>
    public static void UseTrustedProxies(this WebApplication app)
    {
        if (app.Configuration.HasTrustedProxies())
        {
            app.UseForwardedHeaders();
        }
    }

    public static void UseHostCheck(this WebApplication app)
    {
        if (HostCheckMiddleware.AppliesTo(app.Configuration))
        {
            app.UseMiddleware<HostCheckMiddleware>();
        }
    }
}
