namespace DemoApp.Platform.Edge;

/// <summary>What every request passes before anyone answers it: who the client is, and how much it may ask.</summary>
internal static class EdgeServices
{
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">A setting of the edge cannot be used.</exception>
    public static WebApplicationBuilder AddEdge(this WebApplicationBuilder builder)
    {
        builder.Configuration.CheckCertificate();
        var proxies = TrustedProxies.Read(builder.Configuration);
        builder.Services.AddSingleton(proxies);
        builder.Services.AddSingleton(new ClientShares(ClientLimits.Read(builder.Configuration)));
        builder.WebHost.ConfigureKestrel(options => ServerLimits.Apply(options, proxies.Any));
        builder.WebHost.ConfigureKestrel(LoadShedding.WatchConnections);
        // They write whole addresses: with their queries, and so the presenter's one-time link, into the log.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Warning);
        return builder;
    }

    /// <summary>Outermost: all others see the client, not the proxy.</summary>
    public static void UseTrustedProxies(this WebApplication app)
    {
        var proxies = app.Services.GetRequiredService<TrustedProxies>();
        if (proxies.Any)
        {
            app.UseForwardedHeaders(proxies.Options());
        }
    }

    /// <summary>Within the failures, which give its refusals a page.</summary>
    public static void UseClientLimits(this WebApplication app)
    {
        var shares = app.Services.GetRequiredService<ClientShares>();
        app.Use((http, next) =>
        {
            if (ClientAddress.Counted(http) is not { } client || shares.TryTake(client))
            {
                return next(http);
            }
            http.Response.StatusCode = StatusCodes.Status429TooManyRequests;
            http.Response.Headers.RetryAfter = "1";
            http.Response.Headers.CacheControl = "no-store";
            return Task.CompletedTask;
        });
    }
}
