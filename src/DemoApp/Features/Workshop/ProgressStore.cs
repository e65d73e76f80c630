using DemoApp.Features.Room.Questions;
using DemoApp.Platform.Background;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Workshop;

/// <summary>Stores a team's progress in the lab's data directory, which neither kubectl nor a reset can change.</summary>
internal sealed partial class ProgressStore
{
    private const string FileName = "progress.json";

    private readonly Lock gate = new();
    private readonly string? team;
    private readonly RoomPredictions predictions;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly ErrorBoundary boundary;
    private readonly RecordFile<ProgressRecord> file;
    private volatile ProgressRecord record;
    private bool isSaved;

    /// <param name="team">Null in a lab that is no team's, which keeps only its drills.</param>
    /// <param name="folder">Null on real clusters, which have neither teams nor drills.</param>
    public ProgressStore(string? team, string? folder, RoomPredictions predictions, TimeProvider time, ILogger logger)
    {
        var path = folder is null ? null : Path.Combine(folder, FileName);
        (this.team, this.predictions, this.time, this.logger, boundary) = (team, predictions, time, logger, new(logger));
        file = new(path, ProgressRecord.NewestFormat);
        record = file.Read() ?? new(TeamStep.Connect, time.GetUtcNow());
        if (file.ReadError is { } error)
        {
            Log.NotSaved(logger, $"Cannot read {path}, so progress and debriefs are not saved until it is removed: {error.Message}");
        }
    }

    /// <summary>Is raised under the store's lock, so that the changes keep their order. Handlers must not block.</summary>
    public event Action<ProgressView>? Changed;

    public ProgressRecord Record => record;

    public bool IsTeam => team is not null;

    /// <summary>Null in a lab that is no team's.</summary>
    public ProgressView? Current => team is null ? null : Describe(team, record);

    public static void Delete(string folder) =>
        new RecordFile<ProgressRecord>(Path.Combine(folder, FileName), ProgressRecord.NewestFormat).Delete();

    /// <summary>Also saves an earlier change that the disk has refused.</summary>
    public void Update(Func<ProgressRecord, ProgressRecord> change)
    {
        lock (gate)
        {
            var next = change(record);
            if (next != record)
            {
                (record, isSaved) = (next, false);
                if (Current is { } view)
                {
                    boundary.Notify(Changed, view);
                }
            }
            if (!isSaved)
            {
                isSaved = file.TryWrite(
                    record, why => Log.NotSaved(logger, $"Cannot save the progress, so it may not survive a restart: {why}"));
            }
        }
    }

    private ProgressView Describe(string name, ProgressRecord known) => ProgressView.From(name, known, time.GetUtcNow()) with
    {
        Predictions = predictions.DescribeTeam(known.Predictions.RemoveAll(prediction => known.IsDrilling && !prediction.HasEnded)),
    };

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem}")]
        public static partial void NotSaved(ILogger logger, string problem);
    }
}
