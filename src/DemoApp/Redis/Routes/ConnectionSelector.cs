namespace DemoApp.Redis.Routes;

/// <summary>Chooses the connection for each attempt of one request. It never chooses a connection twice.</summary>
internal sealed class ConnectionSelector(ConnectionPool pool)
{
    private readonly Lock gate = new();
    private readonly List<Attempt> attempts = [];
    private int running;
    private bool isWaiting;

    /// <summary>The attempts in the order in which they began. Read it after the call has ended.</summary>
    public IReadOnlyList<Attempt> Attempts => attempts;

    /// <summary>The attempt that got a reply, if one did.</summary>
    public Attempt? Winner { get; private set; }

    /// <summary>A retry may wait for a connection. A hedge needs a healthy one now.</summary>
    public bool ShouldAttemptAgain()
    {
        lock (gate)
        {
            if (running == 0)
            {
                return !isWaiting;
            }
            foreach (var attempt in attempts)
            {
                attempt.Member.Suspect(Suspicion.Slow, attempt.Generation);
            }
            return FindBest() is { State.IsHealthy: true };
        }
    }

    /// <summary>Begins an attempt as soon as there is a connection for it. Returns null if the breaker opens first.</summary>
    public async ValueTask<Attempt?> NextAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var nextProbe = pool.NextProbe;
            if (TryBegin() is { } attempt)
            {
                return attempt;
            }
            if (pool.IsBreakerOpen)
            {
                return null;
            }
            await nextProbe.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Later requests go straight to the connection that replied.</summary>
    public void ReportSuccess(Attempt attempt)
    {
        lock (gate)
        {
            Winner ??= attempt;
            foreach (var earlier in attempts.TakeWhile(other => other != attempt))
            {
                pool.FailOver(earlier.Member, attempt.Member);
            }
        }
    }

    public void ReportFailure(Attempt attempt, Exception error)
    {
        lock (gate)
        {
            running--;
        }
        if (TestdbFailure.IsTransient(error))
        {
            attempt.Member.Suspect(Suspicion.Failed, attempt.Generation, TestdbFailure.FindServerError(error));
        }
    }

    private Attempt? TryBegin()
    {
        lock (gate)
        {
            if (FindBest() is not { State.Generation: var generation, Database: { } database } member)
            {
                isWaiting = true;
                return null;
            }
            var attempt = new Attempt(NextKind(), member, generation, database);
            attempts.Add(attempt);
            running++;
            isWaiting = false;
            return attempt;
        }
    }

    /// <summary>Prefers a healthy connection, then one to a database that this request has not tried, then the active one.</summary>
    private RouteMember? FindBest() => pool.Members
        .Where(member => member.Database is not null && !member.State.IsDown && !HasTriedConnection(member))
        .MinBy(member => (!member.State.IsHealthy, HasTriedDatabase(member), member != pool.Active));

    private bool HasTriedConnection(RouteMember member) =>
        attempts.Exists(attempt => attempt.Member == member && attempt.Generation == member.State.Generation);

    private bool HasTriedDatabase(RouteMember member) => attempts.Exists(attempt => attempt.Member.ReachesSameDatabaseAs(member));

    private AttemptKind NextKind()
    {
        if (attempts.Count == 0)
        {
            return AttemptKind.First;
        }
        return running == 0 ? AttemptKind.Retry : AttemptKind.Hedge;
    }
}
