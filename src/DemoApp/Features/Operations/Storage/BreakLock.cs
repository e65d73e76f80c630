using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// Lets one replica at a time decide whether a database may be taken away, and shows it what all of them have accepted until then: two
/// presenters who break the two clusters at the same moment are not both the first. A home cluster that is slow is waited for a moment. One
/// that is away, or does not let this program keep leases, is not: then this replica decides by what it knows.
/// </summary>
internal sealed class BreakLock(
    OperationClaims claims, OperationRegistry book, ClusterWatchers clusters, OperationOptions options, TimeProvider time)
{
    private const string Lease = "demoapp-break";
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(50);

    /// <summary>For a cluster that does not answer: somebody has pressed a button, and looks at it.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <returns>Ends the turn when it is disposed: after the operation is written down, or refused.</returns>
    /// <exception cref="OperationRefusedException">Others took it all the time.</exception>
    public async Task<OperationClaim> TakeAsync(string operation, CancellationToken ct)
    {
        var from = time.GetTimestamp();
        while (true)
        {
            var (turn, _) = await claims.TryAsync(operation, [Lease], ct);
            if (turn is not null)
            {
                if ((await book.CatchUpAsync(ct) && turn.IsHeld) || !turn.MayHold || IsHopeless(from))
                {
                    return turn;
                }
                await turn.DisposeAsync();
            }
            else if (time.GetElapsedTime(from) > options.Lease + Patience)
            {
                throw new OperationRefusedException(OperationRefusal.Conflict(
                    "Another break is being started", "Other replicas are starting breaks right now. Check what runs, then try again."));
            }
            await Task.Delay(Between, time, ct);
        }
    }

    /// <summary>
    /// Whether no other replica took a turn before the operation was written down: one that takes longer than a lease lasts may be
    /// overtaken, by a replica that did not see it.
    /// </summary>
    public async Task<bool> WasOwnAsync(string operation, CancellationToken ct)
    {
        var from = time.GetTimestamp();
        while (true)
        {
            try
            {
                return await clusters.Leases.ReadAsync(Lease, ct) is not { } lease || lease.Operation == operation;
            }
            catch (ApiAnswerException e)
            {
                if (e.Forbidden || IsHopeless(from))
                {
                    return true;
                }
            }
            await Task.Delay(Between, time, ct);
        }
    }

    private bool IsHopeless(long from) => !clusters.Current[0].Connected || time.GetElapsedTime(from) > Patience;
}
