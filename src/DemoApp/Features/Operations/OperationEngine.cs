using DemoApp.Features.Operations.Storage;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations;

/// <summary>
/// Plans, starts, undoes and stops operations of every kind. What a step does is the kind's, how it went is told by the log.
/// </summary>
internal sealed class OperationEngine(
    OperationLog log, ObservedStates worlds, OperationGuards guards, OperationAccess access, OperationClaims claims, BreakLock turns,
    OperationRegistry book, OperationKeeper keeper, OperationRunner runner, OperationOptions options, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(100);
    private readonly SemaphoreSlim one = new(1);

    /// <summary>What a request would do.</summary>
    /// <exception cref="OperationRefusedException">The request cannot even be planned.</exception>
    public async Task<OperationPlan> PlanAsync(OperationRequest request, OperationCaller caller, CancellationToken ct)
    {
        var inventory = await InspectAsync(request.Kind, ct);
        var draft = guards.Draft(request, worlds.Current with { Inventory = inventory });
        return OperationPlan.Create(request, draft, await access.ReviewAsync(draft, caller, fresh: false, ct));
    }

    /// <summary>Starts an operation; its first step is done after this returns.</summary>
    /// <param name="key">The caller's Idempotency-Key: sent again, the operation it began is the answer. Null: none was sent.</param>
    /// <param name="undoes">The operation it undoes.</param>
    /// <exception cref="OperationRefusedException">It may not be done; nothing was.</exception>
    public async Task<OperationView> StartAsync(
        OperationRequest request, OperationCaller caller, string? key, CancellationToken ct, string? undoes = null)
    {
        await worlds.Looked.WaitAsync(ct);
        await book.ReadAsync(ct);
        var (kind, knownStop) = (request.Kind, log.Stop);
        var id = IdempotencyKeys.IdOf(key, kind.Subject == OperationSubject.Story);
        var inventory = await InspectAsync(kind, ct);

        // Two presses at once: the second sees the first one running.
        await one.WaitAsync(ct);
        try
        {
            if (Begun(id, request) is { } begun)
            {
                return begun;
            }
            var draft = guards.Draft(request, worlds.Current with { Inventory = inventory });
            await using var turn = draft is { StopsTestdb: true, Refusal: null } ? await turns.TakeAsync(id, ct) : null;
            if (turn is not null)
            {
                if (Begun(id, request) is { } meanwhile)
                {
                    return meanwhile;
                }
                draft = guards.Draft(request, worlds.Current with { Inventory = inventory });
            }
            if (caller.IsAutomatic && log.Stop is { } stop)
            {
                throw new OperationRefusedException(OperationGuards.Stopped(stop));
            }
            if ((draft.Refusal ?? (await access.ReviewAsync(draft, caller, fresh: true, ct)).Refusal) is { } refusal)
            {
                throw new OperationRefusedException(refusal);
            }
            if (kind.Subject == OperationSubject.Everything)
            {
                await StopOthersAsync(kind, caller, ct);
            }
            var (claim, heldFor) = await ClaimAsync(id, draft, kind, ct);
            if (claim is null)
            {
                return Begun(id, request) ?? throw new OperationRefusedException(OperationGuards.Busy(log.Find(heldFor!), heldFor!));
            }
            var view = draft.Begin(id, kind, caller.Name, undoes, time.GetUtcNow());
            view = view with { OrderedAt = log.OrderAfterAll(view.StartedAt) };
            var origin = new OperationOrigin(kind.Redact(request), draft.Marks, OperationOrigin.RoutesOf(worlds.Current));
            return await BeginAsync(view, origin, draft, claim, turn is not null, knownStop)
                ?? Begun(id, request) ?? throw new OperationRefusedException(OperationGuards.Busy(null, id));
        }
        finally
        {
            one.Release();
        }
    }

    /// <summary>The request that takes an operation back.</summary>
    /// <exception cref="OperationRefusedException">There is no such operation, or nothing takes it back.</exception>
    public OperationRequest Inverse(string id) => log.Find(id) is { } view && book.OriginOf(id) is { } origin
        ? view.Kind.Undo(view, origin, worlds.Current)
        : throw new OperationRefusedException(OperationRefusal.Unknown(id));

    /// <summary>Does no further step. What a cluster has begun goes on: a recovery cannot be called back.</summary>
    /// <returns>As it is; while another replica runs it, that one is asked, and it runs on for a moment. Null when there is none.</returns>
    /// <exception cref="OperationRefusedException">The replica that runs it cannot be told.</exception>
    public async Task<OperationView?> CancelAsync(string id, string by, CancellationToken ct)
    {
        if (runner.Cancel(id, new(by)) is { } here)
        {
            return here;
        }
        if (log.Find(id) is not { IsRunning: true } view)
        {
            return log.Find(id);
        }
        try
        {
            await keeper.AskToCancelAsync(id, by, ct);
            return view;
        }
        catch (ApiAnswerException e)
        {
            throw new OperationRefusedException(
                OperationRefusal.Unreachable($"Operation {id} runs on another replica, which could not be told to cancel it: {e.Message}"));
        }
    }

    public void Dispose() => one.Dispose();

    private async Task<Inventory> InspectAsync(OperationKind kind, CancellationToken ct)
    {
        await worlds.Looked.WaitAsync(ct);
        return await kind.InspectAsync(worlds, ct);
    }

    /// <exception cref="OperationRefusedException">The id is of an operation that began with another request.</exception>
    private OperationView? Begun(string id, OperationRequest request)
    {
        if (log.Find(id) is not { } known)
        {
            return log.Find(IdempotencyKeys.Other(id)) is { } other
                ? throw new OperationRefusedException(IdempotencyKeys.OtherRequest(other.Id)) : null;
        }
        return book.OriginOf(id)?.IsOf(request.Kind.Redact(request)) == false
            ? throw new OperationRefusedException(IdempotencyKeys.OtherRequest(id)) : known;
    }

    private async Task StopOthersAsync(OperationKind kind, OperationCaller caller, CancellationToken ct)
    {
        foreach (var other in log.Current.Where(o => o.IsRunning && o.Kind != kind && o.Id != caller.Parent))
        {
            await CancelAsync(other.Id, caller.Name, ct);
        }
    }

    /// <summary>
    /// One that has ended lets go in a moment: that is waited for. Who stops others waits until they have let go; a holder that has died
    /// lets go when its lease runs out.
    /// </summary>
    private async Task<(OperationClaim? Claim, string? HeldFor)> ClaimAsync(
        string id, OperationDraft draft, OperationKind kind, CancellationToken ct)
    {
        var names = OperationClaims.NamesOf(draft.Clusters, kind.Subject);
        var from = time.GetTimestamp();
        while (true)
        {
            var (claim, heldFor) = await claims.TryAsync(id, names, ct);
            var isWaitedFor = claim is null
                && (kind.Subject == OperationSubject.Everything || log.Find(heldFor!) is { IsRunning: false }
                    || await book.FindAsync(heldFor!, ct) is { View.IsRunning: false });
            if (!isWaitedFor || time.GetElapsedTime(from) > options.Lease * 1.5)
            {
                return (claim, heldFor);
            }
            await Task.Delay(Between, time, ct);
        }
    }

    /// <summary>From here on the caller's leaving stops nothing.</summary>
    /// <param name="knownStop">The emergency stop when the request arrived.</param>
    /// <returns>Null: another replica began one with the same id.</returns>
    /// <exception cref="OperationRefusedException">Another break was accepted at the same moment; nothing was done.</exception>
    private async Task<OperationView?> BeginAsync(
        OperationView view, OperationOrigin origin, OperationDraft draft, OperationClaim claim, bool inTurn, OperationStop? knownStop)
    {
        var opened = await keeper.OpenAsync(view, origin, CancellationToken.None);
        if (opened == OperationOpening.Taken)
        {
            await claim.DisposeAsync();
            return null;
        }
        view = view with { Kept = opened == OperationOpening.Kept };
        runner.Register(view.Id);
        log.Begin(view);
        var hasLostLock = inTurn && !await turns.WasOwnAsync(view.Id, CancellationToken.None);
        if (hasLostLock)
        {
            runner.Cancel(view.Id, new("another break, which was accepted at the same time"));
        }
        else if (log.Stop is { } stop && stop.Since != knownStop?.Since)
        {
            // The stop was pressed after the guards had looked.
            runner.Cancel(view.Id, stop.ToCancellation());
        }

        runner.Start(view, draft.Steps, claim);
        return hasLostLock
            ? throw new OperationRefusedException(OperationRefusal.Conflict(
                "Another break was accepted", "Another presenter's break was accepted at the same time. Check it, then try again."))
            : view;
    }
}
