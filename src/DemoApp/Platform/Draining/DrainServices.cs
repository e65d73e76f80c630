using DemoApp.Platform.Settings;
using Microsoft.Extensions.Hosting.Internal;

namespace DemoApp.Platform.Draining;

internal static class DrainServices
{
    public static void AddDrain(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<DrainOptions>().BindAndValidate(configuration.GetSection("Hosting")).ValidateOnStart();
        services.AddSingleton<Drain>();
        services.AddSingleton<IHostLifetime>(s => s.GetRequiredService<Drain>().Period > TimeSpan.Zero
            ? ActivatorUtilities.CreateInstance<DrainingLifetime>(s)
            : ActivatorUtilities.CreateInstance<ConsoleLifetime>(s));
        services.AddSingleton<IStartupFilter, Goodbye>();
    }

    /// <summary>While draining every answer ends its connection, so that a proxy takes none of them for the next request.</summary>
    private sealed class Goodbye(Drain drain) : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
        {
            if (drain.Period > TimeSpan.Zero)
            {
                app.Use((http, rest) =>
                {
                    if (drain.Begun && HttpProtocol.IsHttp11(http.Request.Protocol))
                    {
                        http.Response.Headers.Connection = "close";
                    }
                    return rest(http);
                });
            }
            next(app);
        };
    }
}
