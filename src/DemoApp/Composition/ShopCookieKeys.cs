using System.Security.Cryptography;
using DemoApp.Auth.Keys;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Microsoft.Extensions.Options;

namespace DemoApp.Composition;

/// <summary>Chooses the key of the shop's cookies. It is never in Redis, because the cookies are the evidence of what Redis lost.</summary>
internal static partial class ShopCookieKeys
{
    /// <summary>Has the secret where no lab runs, and <c>DataProtection:Key</c> is not set.</summary>
    public const string FileName = "shop-cookie-key";

    private const int SecretBytes = 32;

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
        var path = Path.Combine(folder, FileName);
        return new(labSecret ?? ReadOrCreateSecret(path, services.GetRequiredService<ILogger<CookieKey>>()), demo);
    }

    public static string ReadOrCreateSecret(string path, ILogger logger)
    {
        var created = RandomNumberGenerator.GetBytes(SecretBytes);
        try
        {
            if (!File.Exists(path))
            {
                Publish(path, created);
            }
            if (File.ReadAllBytes(path) is { Length: SecretBytes } stored)
            {
                return Convert.ToBase64String(stored);
            }
            Log.Unusable(logger, path, "It is damaged, so delete it.");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            Log.Unusable(logger, path, error.Message);
        }
        return Convert.ToBase64String(created);
    }

    /// <summary>Of two processes that start together, the first one writes the file, and both use it.</summary>
    private static void Publish(string path, byte[] secret)
    {
        var draft = $"{path}.{Guid.NewGuid():N}";
        AtomicFile.Write(draft, file => file.Write(secret), secret: true);
        try
        {
            File.Move(draft, path, overwrite: false);
        }
        catch (IOException) when (File.Exists(path))
        {
            File.Delete(draft);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot use {File}, so a report cannot check the writes from before a restart. "
            + "Set DataProtection:Key instead. {Why}")]
        public static partial void Unusable(ILogger logger, string file, string why);
    }
}
