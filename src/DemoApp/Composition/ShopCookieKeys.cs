using DemoApp.Auth.Keys;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Microsoft.Extensions.Options;

namespace DemoApp.Composition;

/// <summary>Chooses the key of the shop's cookies. It is never in Redis, because the cookies are the evidence of what Redis lost.</summary>
internal static class ShopCookieKeys
{
    public static CookieKey Create(IServiceProvider services)
    {
        var target = services.GetRequiredService<Target>();
        var root = services.GetRequiredService<IHostEnvironment>().ContentRootPath;
        var folder = LabFolder.Of(services.GetRequiredService<IConfiguration>(), root);
        // The sessions outlive a lab. Without its id, the last class's cookies would list writes that the new lab seems to have lost.
        var labSecret = target.IsLab ? services.GetRequiredService<SessionFile>().Secret + new NewLabFiles(folder).ReadLabId() : null;
        var demo = target.Kind == TargetKind.Redis ? services.GetRequiredService<TestdbOptions>().Sites[0].Access.Endpoint : labSecret;
        if (services.GetRequiredService<IOptions<DataProtectionKeyOptions>>().Value.Key is { Length: > 0 } shared)
        {
            return new(shared, demo);
        }
        var path = Path.Combine(folder, CookieSecretFile.Name);
        return new(labSecret ?? CookieSecretFile.ReadOrCreate(path, services.GetRequiredService<ILogger<CookieKey>>()), demo);
    }
}
