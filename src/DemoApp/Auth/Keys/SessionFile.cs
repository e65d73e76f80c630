using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Platform.Files;

namespace DemoApp.Auth.Keys;

/// <summary>
/// What sign-ins need to survive a restart: the secret behind their cookies, and which of them were signed out. Kept in the lab's data
/// directory; without a lab, or where the file cannot be used, they end with the program.
/// </summary>
internal sealed partial class SessionFile
{
    public const string Name = "sessions.json";
    private const int Format = 1;
    private const int SecretBytes = 32;
    private readonly Lock gate = new();
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly string? path;
    private Content content = new(Convert.ToBase64String(RandomNumberGenerator.GetBytes(SecretBytes)), []);
    private bool isSaved;

    /// <param name="path">Null: nothing is kept.</param>
    /// <param name="anew">Replace what was kept.</param>
    public SessionFile(string? path, bool anew, TimeProvider time, ILogger logger)
    {
        (this.time, this.logger) = (time, logger);
        try
        {
            if (path is not null && !anew && Read(path) is { } kept)
            {
                (content, isSaved) = (kept, true);
            }
            this.path = path;
        }
        catch (NewerFormatException e)
        {
            Log.Newer(logger, e.Message);
        }
        Save();
    }

    public string Secret => content.Secret;

    /// <summary>The sessions that were signed out, each with the time until which that must be remembered.</summary>
    public ImmutableDictionary<string, DateTimeOffset> SignedOut => content.SignedOut;

    public void SignOut(string session, DateTimeOffset until)
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            var old = content.SignedOut.Where(one => one.Value <= now).Select(one => one.Key);
            (content, isSaved) = (content with { SignedOut = content.SignedOut.RemoveRange(old).SetItem(session, until) }, false);
        }
        Save();
    }

    /// <returns>False: it could not be written. Try again later.</returns>
    public bool Save()
    {
        lock (gate)
        {
            if (path is null || isSaved)
            {
                return true;
            }
            try
            {
                AtomicFile.Write(path, content.ToJson(), secret: true);
                return isSaved = true;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                Log.NotWritten(logger, path, e.Message);
                return false;
            }
        }
    }

    private Content? Read(string file)
    {
        try
        {
            if (!File.Exists(file))
            {
                return null;
            }
            using var json = JsonDocument.Parse(File.ReadAllBytes(file));
            FileFormat.Check(json.RootElement, Format, file);
            return Content.Of(json.RootElement);
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException)
        {
            Log.Unreadable(logger, file, e.Message);
            return null;
        }
    }

    /// <summary>Read and written without the serializer, which would delay every start by 50 ms to prepare for these types.</summary>
    private sealed record Content(string Secret, ImmutableDictionary<string, DateTimeOffset> SignedOut)
    {
        public static Content Of(JsonElement json)
        {
            try
            {
                var signedOut = ImmutableDictionary<string, DateTimeOffset>.Empty;
                foreach (var session in json.GetProperty("signedOut").EnumerateObject())
                {
                    signedOut = signedOut.SetItem(session.Name, session.Value.GetDateTimeOffset());
                }
                return json.GetProperty("secret").GetString() is { Length: > 0 } secret
                    ? new(secret, signedOut) : throw new JsonException("it has no secret");
            }
            catch (Exception e) when (e is KeyNotFoundException or InvalidOperationException or FormatException)
            {
                throw new JsonException("its secret or its list of sign-outs is missing or damaged", e);
            }
        }

        public string ToJson()
        {
            var signedOut = new JsonObject();
            foreach (var (session, until) in SignedOut)
            {
                signedOut[session] = until;
            }
            return new JsonObject { ["format"] = Format, ["secret"] = Secret, ["signedOut"] = signedOut }.ToJsonString();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Sign-ins will not survive a restart: {Why}")]
        public static partial void Newer(ILogger logger, string why);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{File} cannot be read, so presenters have to sign in again: {Why}")]
        public static partial void Unreadable(ILogger logger, string file, string why);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{File} cannot be written, so sign-ins may not survive a restart: {Why}")]
        public static partial void NotWritten(ILogger logger, string file, string why);
    }
}
