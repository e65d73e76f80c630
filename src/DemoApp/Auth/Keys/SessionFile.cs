using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Platform.Background;
using DemoApp.Platform.Files;

namespace DemoApp.Auth.Keys;

/// <summary>
/// Stores what sessions need to survive a restart: the secret that protects their cookies, and the list of signed-out sessions. The file
/// is in the lab's data directory. Without a lab, or if the file cannot be used, sessions end with the process.
/// </summary>
internal sealed partial class SessionFile
{
    public const string Name = "sessions.json";
    private const int CurrentFormat = 1;
    private const int SecretBytes = 32;
    private readonly Lock gate = new();
    private readonly RepeatedProblems problems = new();
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly string? path;
    private Content content = new(Convert.ToBase64String(RandomNumberGenerator.GetBytes(SecretBytes)), []);
    private bool isSaved;

    /// <param name="path">The file, or null to keep everything in memory.</param>
    /// <param name="reset">Discards the stored secret and sign-outs.</param>
    public SessionFile(string? path, bool reset, TimeProvider time, ILogger logger)
    {
        (this.time, this.logger) = (time, logger);
        try
        {
            if (path is not null && !reset && Read(path) is { } stored)
            {
                (content, isSaved) = (stored, true);
            }
            this.path = path;
        }
        catch (NewerFormatException e)
        {
            Log.NewerFormat(logger, e.Message);
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException)
        {
            Log.Unreadable(logger, path, e.Message);
        }
        Save();
    }

    public string Secret => content.Secret;

    /// <summary>The sessions that were signed out, each with the time at which its cookie expires at the latest.</summary>
    public ImmutableDictionary<string, DateTimeOffset> SignedOut => content.SignedOut;

    public void SignOut(string session, DateTimeOffset until)
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            var expired = content.SignedOut.Where(one => one.Value <= now).Select(one => one.Key);
            (content, isSaved) = (content with { SignedOut = content.SignedOut.RemoveRange(expired).SetItem(session, until) }, false);
        }
        Save();
    }

    /// <returns>False if the file could not be written. The caller should retry.</returns>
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
                AtomicFile.Write(path, JsonSerializer.Serialize(content, JsonSerializerOptions.Web), secret: true);
                problems.Clear(path);
                return isSaved = true;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                if (problems.IsNew(path))
                {
                    Log.NotWritten(logger, path, e.Message);
                }
                return false;
            }
        }
    }

    private static Content? Read(string file)
    {
        if (!File.Exists(file))
        {
            return null;
        }
        using var json = JsonDocument.Parse(File.ReadAllBytes(file));
        FileFormat.Check(json.RootElement, CurrentFormat, file);
        var stored = StoredJson.Web.Read<Content>(json.RootElement);
        return stored.Secret.Length > 0 ? stored : throw new JsonException("it has no secret");
    }

    private sealed record Content(string Secret, ImmutableDictionary<string, DateTimeOffset> SignedOut)
    {
        [JsonPropertyOrder(-1)]
        public int Format { get; } = CurrentFormat;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Sign-ins will not survive a restart: {Why}")]
        public static partial void NewerFormat(ILogger logger, string why);

        [LoggerMessage(Level = LogLevel.Warning,
            Message = "Cannot read {File}, so sign-ins will not survive a restart until it is removed: {Why}")]
        public static partial void Unreadable(ILogger logger, string? file, string why);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{File} cannot be written, so sign-ins may not survive a restart: {Why}")]
        public static partial void NotWritten(ILogger logger, string file, string why);
    }
}
