using System.Globalization;
using DemoApp.Auth.Keys;
using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using Microsoft.Extensions.Logging;

namespace DemoApp.Auth;

/// <summary>
/// Keeps each sign-out for as long as a copy of its cookie could be valid: in the lab's data directory, which a restart reads before it
/// answers anyone, and in the home cluster for replicas with the same key. Where that cannot be reached a sign-out holds here at once, and
/// is written when it can be.
/// </summary>
internal sealed partial class SignOuts(
    PresenterSessions sessions, SessionFile file, ClusterRecords records, TimeProvider time, ILogger<SignOuts> logger)
    : LoopService(time, logger)
{
    private const string Prefix = "demoapp-signed-out-";
    private const string Kind = "signed-out";
    private const string Until = "until";
    private readonly RetryQueue<(string Session, DateTimeOffset Until)> unwritten = new("storing a sign-out", time, logger);
    private readonly RepeatedWrites writes = new();

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var (session, until) in file.SignedOut)
        {
            sessions.Learn(session, until);
        }
        sessions.Ended += OnEnded;
        records.Subscribe(OnRecords);
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        sessions.Ended -= OnEnded;
        records.Changed -= OnRecords;
        await base.StopAsync(cancellationToken);
    }

    protected override Task RunAsync(CancellationToken stoppingToken) =>
        unwritten.RunAsync(signOut => TryWriteAsync(signOut.Session, signOut.Until, stoppingToken), stoppingToken);

    private static DateTimeOffset? UntilOf(ClusterRecord record) =>
        record.Name.StartsWith(Prefix, StringComparison.Ordinal)
        && long.TryParse(record.Data.GetValueOrDefault(Until), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
        && seconds <= DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;

    private void OnEnded(string session, DateTimeOffset until)
    {
        Boundary.Run("storing a sign-out", () => file.SignOut(session, until));
        unwritten.Add((session, until));
    }

    private void OnRecords()
    {
        foreach (var record in records.Current)
        {
            if (UntilOf(record) is { } until)
            {
                sessions.Learn(record.Name[Prefix.Length..], until);
            }
        }
    }

    private async Task<AttemptResult> TryWriteAsync(string session, DateTimeOffset until, CancellationToken ct)
    {
        if (!file.SignedOut.ContainsKey(session))
        {
            file.SignOut(session, until);
        }
        var result = await writes.TryAsync(session, () => PublishAsync(session, until, ct), why => Log.NotKept(Logger, why));
        return file.Save() ? result : AttemptResult.Failed;
    }

    private async Task PublishAsync(string session, DateTimeOffset until, CancellationToken ct)
    {
        var seconds = until.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        await records.CreateAsync(Prefix + session, Kind, [new(Until, seconds)], ct);
        foreach (var old in records.Current.Where(record => UntilOf(record) <= Time.GetUtcNow()))
        {
            await records.DeleteAsync(old.Name, ct);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not tell other replicas about a sign-out; retrying: {Why}")]
        public static partial void NotKept(ILogger logger, string why);
    }
}
