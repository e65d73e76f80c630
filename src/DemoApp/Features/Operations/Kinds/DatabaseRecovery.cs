using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Runs the rladmin commands that recover the databases of one cluster.</summary>
internal sealed class DatabaseRecovery(ClusterSnapshot cluster, StepContext context)
{
    /// <summary>The clusters from which the database got its data; empty if it was restored from disk.</summary>
    public static readonly StepFact<string[]> ResyncedFrom = new("resyncedFrom");

    /// <summary>
    /// A command whose reply was lost may start after the second attempt has listed the databases, and so make that attempt fail too.
    /// </summary>
    private const int MaxAttempts = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly string[] FromDisk = ["recover", "all"];

    public static string Pod(ClusterSnapshot cluster) => $"{cluster.Rec?.Name ?? cluster.Name}-0";

    /// <summary>Returns the equivalent kubectl line.</summary>
    public static string Line(ClusterSnapshot cluster, ClusterSnapshot[] sources)
    {
        string[][] commands = sources.Length > 0 ? [FromPeers(cluster), FromDisk] : [FromDisk];
        return ShellCommand.Sequence(commands.Select(command => cluster.Line(["exec", Pod(cluster), "--", "rladmin", .. command])));
    }

    public async Task<StepProgress> RunAsync(CancellationToken ct)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var progress = await RecoverAsync(ct);
                return attempt == 1 ? progress : progress with { UnderWay = true };
            }
            catch (ApiAnswerException) when (attempt < MaxAttempts)
            {
                // A command may have run although its reply was lost or its replica died. So the next attempt lists the databases again.
            }
        }
    }

    private async Task<StepProgress> RecoverAsync(CancellationToken ct)
    {
        if (!await IsAnyInRecoveryAsync(ct))
        {
            return StepProgress.Skipped("no database is in recovery");
        }

        var sources = DataSource.Of(cluster, context.World);
        var isResynced = sources.Length > 0 && await TryRladminAsync(FromPeers(cluster), ct) is null;
        if (!isResynced)
        {
            await RladminAsync(FromDisk, ct);
            return StepProgress.Done("restored from disk") with { Facts = ResyncedFrom.Of([]) };
        }

        // The other databases may have no copy elsewhere. Their failure does not undo the repair of this one.
        var detail = $"resynced from {ImpactSummary.Names(sources)}";
        if (await IsAnyInRecoveryAsync(ct) && await TryRladminAsync(FromDisk, ct) is { } error)
        {
            detail += $". Warning: other databases were not recovered: {error}";
        }

        return StepProgress.Done(detail) with { Facts = ResyncedFrom.Of([.. sources.Select(source => source.Name)]) };
    }

    private static string[] FromPeers(ClusterSnapshot cluster) => ["recover", "db", cluster.Database, "only_configuration"];

    /// <summary>
    /// Returns false only if the list of recoverable databases is known to be empty, because Redis documents an error whenever
    /// <c>recover all</c> recovers nothing. It first waits for a recovery in progress, which would refuse a second one.
    /// </summary>
    private async Task<bool> IsAnyInRecoveryAsync(CancellationToken ct)
    {
        while (true)
        {
            var lines = await ListRecoverableAsync(ct);
            var isInProgress = lines.Any(line => line.EndsWith("in progress", StringComparison.OrdinalIgnoreCase));
            if (!isInProgress)
            {
                return !lines.Any(line => line.Contains("No recoverable databases", StringComparison.OrdinalIgnoreCase));
            }

            context.Progress("waiting for a recovery that is already in progress");
            await Task.Delay(PollInterval, context.Get<TimeProvider>(), ct);
        }
    }

    private async Task<List<string>> ListRecoverableAsync(CancellationToken ct)
    {
        List<string> lines = [];
        try
        {
            await context.Commands.Pods.RladminAsync(Pod(cluster), ["recover", "list"], lines.Add, ct);
        }
        catch (ApiAnswerException)
        {
            // The exit code of an empty list is not documented. Any other error recurs in the next command, which reports it.
        }

        return lines;
    }

    /// <returns>The error, or null if the command succeeded.</returns>
    private async Task<string?> TryRladminAsync(string[] arguments, CancellationToken ct)
    {
        try
        {
            await RladminAsync(arguments, ct);
            return null;
        }
        catch (ApiAnswerException e) when (!e.IsReplyLost)
        {
            return e.Message;
        }
    }

    private Task RladminAsync(string[] arguments, CancellationToken ct) =>
        context.Commands.Pods.RladminAsync(Pod(cluster), arguments, _ => context.Progress("recovering the database"), ct);
}
