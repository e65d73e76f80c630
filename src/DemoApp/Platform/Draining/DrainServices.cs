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
    }

    /// <summary>While the server drains, each response closes its connection, so that a proxy does not reuse it.</summary>
    public static void UseDrain(this WebApplication app)
    {
        var drain = app.Services.GetRequiredService<Drain>();
        if (drain.Period <= TimeSpan.Zero)
        {
            return;
        }

        app.Use((http, next) =>
        {
            if (drain.Begun && HttpProtocol.IsHttp11(http.Request.Protocol))
            {
                http.Response.Headers.Connection = "close";
            }
            return next(http);
        });
    }
}
