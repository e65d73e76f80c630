using DemoApp.Platform.Files;

namespace DemoApp.Features.Board;

/// <summary>
/// Keeps each <em>Forget everything</em> that has not led to a new lab yet. A lab that was switched off knows nothing of it, so only this
/// file keeps its results out of the next class after the board has restarted.
/// </summary>
internal sealed partial class ForgetStore
{
    private const int NewestFormat = 1;

    private readonly Lock gate = new();
    private readonly string? path;
    private readonly ILogger logger;
    private readonly RecordFile<Requests> file;
    private volatile ImmutableDictionary<string, DateTimeOffset> requestedAt;

    /// <param name="teamsFile">The file is stored beside this one. Null to store nothing.</param>
    public ForgetStore(string? teamsFile, ILogger<ForgetStore> logger)
    {
        (path, this.logger) = (Path.ChangeExtension(teamsFile, ".forget.json"), logger);
        file = new(path, NewestFormat);
        requestedAt = file.Read()?.RequestedAt ?? [];
        if (file.ReadError is { } error)
        {
            Log.Unreadable(logger, path, error.Message);
        }
    }

    /// <summary>Returns when a new lab was last requested for the team. Returns null if it never was, or if that has succeeded.</summary>
    public DateTimeOffset? Find(string team) => requestedAt.TryGetValue(team, out var at) ? at : null;

    public void Add(string team, DateTimeOffset at) => Update(known => known.SetItem(team, at));

    public void Remove(string team) => Update(known => known.Remove(team));

    private void Update(Func<ImmutableDictionary<string, DateTimeOffset>, ImmutableDictionary<string, DateTimeOffset>> change)
    {
        lock (gate)
        {
            requestedAt = change(requestedAt);
            file.TryWrite(new(requestedAt), why => Log.NotSaved(logger, path, why));
        }
    }

    /// <param name="RequestedAt">By the team's name.</param>
    private sealed record Requests(ImmutableDictionary<string, DateTimeOffset> RequestedAt)
    {
        public int Format { get; } = NewestFormat;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Cannot read {Path}, so a lab that has missed Forget everything counts again. Remove the file: {Reason}")]
        public static partial void Unreadable(ILogger logger, string? path, string reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Cannot write {Path}, so a lab that misses Forget everything counts again after the board restarts: {Reason}")]
        public static partial void NotSaved(ILogger logger, string? path, string reason);
    }
}
