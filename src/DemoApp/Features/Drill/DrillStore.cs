using System.Collections.Immutable;
using System.Text.Json;
using DemoApp.Platform.Background;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Drill;

/// <summary>Stores the last drill and the best times in the lab's data directory, where kubectl cannot read them.</summary>
internal sealed partial class DrillStore
{
    private const int Format = 1;

    private readonly Lock gate = new();
    private readonly ILogger logger;
    private readonly ErrorBoundary boundary;
    private readonly RepeatedProblems problems = new();
    private readonly string? path;
    private volatile Content content = new(Format, [], null);
    private Action<DrillRecord>? followers;

    /// <param name="folder">Null on real clusters, which have no drills.</param>
    public DrillStore(string? folder, ILogger logger)
    {
        (path, this.logger, boundary) = (folder is null ? null : Path.Combine(folder, "drills.json"), logger, new(logger));
        try
        {
            if (File.Exists(path))
            {
                using var file = JsonDocument.Parse(File.ReadAllText(path));
                FileFormat.Check(file.RootElement, Format, path);
                content = StoredJson.Web.Read<Content>(file.RootElement);
            }
        }
        catch (Exception e) when (e is JsonException or NewerFormatException or IOException or UnauthorizedAccessException)
        {
            // Saving would overwrite times that a person or a newer release can still read.
            Problem = $"Cannot read {path}, so drills are not saved until it is removed: {e.Message}";
            Log.NotSaved(logger, Problem);
            path = null;
        }
    }

    /// <summary>Why the file could not be read; null if it could.</summary>
    public string? Problem { get; }

    public DrillRecord? Last => content.Last;

    /// <summary>The best time in seconds for each solved incident, by its number.</summary>
    public ImmutableDictionary<int, double> Best => content.Best;

    /// <summary>Calls the follower with the last drill, now and after each change, under the store's lock.</summary>
    public void Follow(Action<DrillRecord> follower)
    {
        lock (gate)
        {
            followers += follower;
            if (content.Last is { } drill)
            {
                follower(drill);
            }
        }
    }

    public void Begin(DrillRecord drill) => Save(before => before with { Last = drill });

    /// <summary>Changes the last drill, unless another one has begun since. Damage or a reveal rules out a best time.</summary>
    public void Update(string id, Func<DrillRecord, DrillRecord> change) => Save(before =>
    {
        if (before.Last?.Id != id)
        {
            return before;
        }

        var drill = change(before.Last);
        var isBest = drill is { Status: DrillStatus.Solved, Round.IsRevealed: false, AllDamage: [] }
            && drill.SecondsAt(default) < before.Best.GetValueOrDefault(drill.Incident, double.MaxValue);
        return new(Format, isBest ? before.Best.SetItem(drill.Incident, drill.SecondsAt(default)) : before.Best, drill);
    });

    private void Save(Func<Content, Content> change)
    {
        lock (gate)
        {
            content = change(content);
            if (content.Last is { } drill)
            {
                boundary.Notify(followers, drill);
            }

            if (path is null)
            {
                return;
            }

            try
            {
                AtomicFile.Write(path, JsonSerializer.Serialize(content, JsonSerializerOptions.Web));
                problems.Clear(path);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                if (problems.IsNew(path))
                {
                    Log.NotSaved(logger, $"Cannot save the drill, so it may not survive a restart: {e.Message}");
                }
            }
        }
    }

    private sealed record Content(int Format, ImmutableDictionary<int, double> Best, DrillRecord? Last);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem}")]
        public static partial void NotSaved(ILogger logger, string problem);
    }
}
