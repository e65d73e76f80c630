using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Runs the rladmin commands that recover the databases of one cluster.</summary>
internal sealed class DatabaseRecovery(ClusterSnapshot cluster, StepContext context)
{
    /// <summary>The clusters from which the database got its data; empty if it was restored from disk.</summary>
    public static readonly StepFact<string[]> ResyncedFrom = new("resyncedFrom");

    /// <summary>A command whose reply was lost may start after the second attempt has looked, and so make that one fail too.</summary>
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
                // A command whose reply was lost may have run, or that of a replica that died. So the next attempt looks again.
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
        if (sources.Length == 0 || await TryAsync(FromPeers(cluster), ct) is not null)
        {
            await RunAsync(FromDisk, ct);
            return StepProgress.Done("restored from disk") with { Facts = ResyncedFrom.Of([]) };
        }

        // The other databases may have no copy elsewhere. Their failure does not undo the repair of this one.
        var done = $"resynced from {ImpactSummary.Names(sources)}";
        if (await IsAnyInRecoveryAsync(ct) && await TryAsync(FromDisk, ct) is { } error)
        {
            done += $". Warning: other databases were not recovered: {error}";
        }

        return StepProgress.Done(done) with { Facts = ResyncedFrom.Of([.. sources.Select(source => source.Name)]) };
    }

    private static string[] FromPeers(ClusterSnapshot cluster) => ["recover", "db", cluster.Database, "only_configuration"];

    /// <summary>
    /// Redis documents an error whenever <c>recover all</c> recovers nothing, so it runs only if the list is not known to be empty. A
    /// recovery that is in progress refuses a second one, so this waits for its end.
    /// </summary>
    private async Task<bool> IsAnyInRecoveryAsync(CancellationToken ct)
    {
        while (true)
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

            if (!lines.Any(line => line.EndsWith("in progress", StringComparison.OrdinalIgnoreCase)))
            {
                return !lines.Any(line => line.Contains("No recoverable databases", StringComparison.OrdinalIgnoreCase));
            }

            context.Progress("waiting for a recovery that is already in progress");
            await Task.Delay(PollInterval, context.Get<TimeProvider>(), ct);
        }
    }

    /// <returns>The error, or null if the command succeeded.</returns>
    private async Task<string?> TryAsync(string[] arguments, CancellationToken ct)
    {
        try
        {
            await RunAsync(arguments, ct);
            return null;
        }
        catch (ApiAnswerException e) when (!e.IsReplyLost)
        {
            return e.Message;
        }
    }

    private Task RunAsync(string[] arguments, CancellationToken ct) =>
        context.Commands.Pods.RladminAsync(Pod(cluster), arguments, _ => context.Progress("recovering the database"), ct);
}
