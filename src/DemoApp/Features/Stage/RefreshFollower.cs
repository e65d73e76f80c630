using System.Globalization;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Background;

namespace DemoApp.Features.Stage;

/// <summary>
/// Tells the room's refresh rate when a story is playing, and stores the presenter's choice in the home cluster, where other replicas and
/// the next start find it.
/// </summary>
internal sealed partial class RefreshFollower(
    RefreshRate rate, AudienceOptions options, OperationLog operations, ClusterRecords records, TimeProvider time,
    ILogger<RefreshFollower> logger) : LoopService(time, logger)
{
    private const string Name = "demoapp-refresh";

    private readonly RetryQueue<string> unsaved = new("saving the refresh rate", time, logger);
    private readonly RepeatedWrites writes = new();

    private string Configured => options.Refresh.ToString(CultureInfo.InvariantCulture);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        rate.Chosen += OnChosen;
        operations.Changed += OnOperation;
        OnOperation(null);
        records.Subscribe(OnRecords);
        return base.StartAsync(cancellationToken);
    }

    public override Task StopAsync(CancellationToken cancellationToken)
    {
        rate.Chosen -= OnChosen;
        operations.Changed -= OnOperation;
        records.Changed -= OnRecords;
        return base.StopAsync(cancellationToken);
    }

    protected override Task RunAsync(CancellationToken stoppingToken) => unsaved.RunAsync(
        name => writes.TryAsync(name, () => SaveAsync(stoppingToken), why => Log.NotSaved(Logger, why)), stoppingToken);

    private void OnChosen() => unsaved.Add(Name);

    private void OnOperation(Operation? changed) =>
        rate.FollowStory(operations.Current.Where(operation => operation.IsRunning).Select(FindStory).OfType<string>().FirstOrDefault());

    /// <summary>A lesson that follows a story's closing screen belongs to that story.</summary>
    private static string? FindStory(Operation operation) => operation.Story is null ? operation.Lesson?.Ending?.Story : operation.Id;

    /// <summary>Ignores a choice made under another <c>Audience:Refresh</c>, so that changing that setting has an effect.</summary>
    private void OnRecords()
    {
        if (records.Find(Name)?.Data is not { } data || data.GetValueOrDefault("configured") != Configured)
        {
            return;
        }
        if (!int.TryParse(data.GetValueOrDefault("seconds"), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            || !DateTimeOffset.TryParse(data.GetValueOrDefault("at"), CultureInfo.InvariantCulture, out var at))
        {
            return;
        }
        if (seconds <= RefreshRate.Most && at < DateTimeOffset.MaxValue.AddDays(-1))
        {
            rate.Restore(new(seconds, at));
        }
    }

    private Task SaveAsync(CancellationToken ct)
    {
        var (seconds, at) = rate.Choice;
        var data = new Dictionary<string, string>
        {
            ["seconds"] = seconds.ToString(CultureInfo.InvariantCulture),
            ["at"] = at.ToString("O", CultureInfo.InvariantCulture),
            ["configured"] = Configured,
        };
        return records.PutAsync(Name, "refresh", [.. data], ct);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save the refresh rate for other replicas and restarts; retrying: {Why}")]
        public static partial void NotSaved(ILogger logger, string why);
    }
}
