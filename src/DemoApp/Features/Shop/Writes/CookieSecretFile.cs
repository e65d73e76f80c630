using System.Security.Cryptography;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Shop.Writes;

/// <summary>Keeps the secret of the shop's cookies where no lab runs, and <c>DataProtection:Key</c> is not set.</summary>
internal static partial class CookieSecretFile
{
    public const string Name = "shop-cookie-key";

    private const int SecretBytes = 32;

    public static string ReadOrCreate(string path, ILogger logger)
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
