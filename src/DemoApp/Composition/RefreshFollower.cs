using System.Globalization;
using System.Threading.Channels;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Composition;

/// <summary>
/// Tells the room's refresh rate when a story is playing, and stores the presenter's choice in the home cluster, where other replicas and
/// the next start find it.
/// </summary>
internal sealed partial class RefreshFollower(
    RefreshRate rate, AudienceOptions options, OperationLog operations, ClusterRecords records, TimeProvider time,
    ILogger<RefreshFollower> logger) : BackgroundService
{
    private const string Name = "demoapp-refresh";
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    private readonly Channel<bool> unsaved =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private string Configured => options.Refresh.ToString(CultureInfo.InvariantCulture);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        rate.Chosen += OnChosen;
        operations.Changed += OnOperation;
        records.Changed += OnRecords;
        OnOperation(null);
        OnRecords();
        return base.StartAsync(cancellationToken);
    }

    public override Task StopAsync(CancellationToken cancellationToken)
    {
        rate.Chosen -= OnChosen;
        operations.Changed -= OnOperation;
        records.Changed -= OnRecords;
        return base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in unsaved.Reader.ReadAllAsync(stoppingToken))
        {
            for (var attempt = 0; !await TrySaveAsync(attempt, stoppingToken); attempt++)
            {
                await Task.Delay(RetryInterval, time, stoppingToken);
            }
        }
    }

    private void OnChosen() => unsaved.Writer.TryWrite(true);

    private void OnOperation(OperationView? changed) =>
        rate.FollowStory(operations.Current.FirstOrDefault(operation => operation is { IsRunning: true, Story: not null })?.Id);

    /// <summary>Ignores a choice made under another <c>Audience:Refresh</c>, so that changing that setting has an effect.</summary>
    private void OnRecords()
    {
        if (records.Find(Name)?.Data is { } data
            && data.GetValueOrDefault("configured") == Configured
            && int.TryParse(data.GetValueOrDefault("seconds"), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            && seconds <= RefreshRate.Most
            && DateTimeOffset.TryParse(data.GetValueOrDefault("at"), CultureInfo.InvariantCulture, out var at)
            && at < DateTimeOffset.MaxValue.AddDays(-1))
        {
            rate.Restore(new(seconds, at));
        }
    }

    private async Task<bool> TrySaveAsync(int attempt, CancellationToken ct)
    {
        var (seconds, at) = rate.Choice;
        var data = new Dictionary<string, string>
        {
            ["seconds"] = seconds.ToString(CultureInfo.InvariantCulture),
            ["at"] = at.ToString("O", CultureInfo.InvariantCulture),
            ["configured"] = Configured,
        };
        try
        {
            return await records.PatchAsync(Name, data, ct) || await records.CreateAsync(Name, "refresh", data, ct);
        }
        catch (ApiAnswerException e)
        {
            if (attempt == 0)
            {
                Log.NotSaved(logger, e.Message);
            }
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save the refresh rate for other replicas and restarts; retrying: {Why}")]
        public static partial void NotSaved(ILogger logger, string why);
    }
}
