namespace DemoApp.Clusters;

/// <summary>
/// How often API servers that answer are probed: less often while nobody uses the program. The watches report changes at once in any
/// case; only a server that is lost while nobody looks is noticed later.
/// </summary>
internal sealed class ApiProbePace(TimeProvider time)
{
    private static readonly TimeSpan InUse = TimeSpan.FromSeconds(2);

    /// <summary>Well below the 30 s at which k8s/telemetry/alerts.yaml takes a watch for dead.</summary>
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan IdleAfter = TimeSpan.FromSeconds(30);

    private readonly Lock gate = new();
    private long used = time.GetTimestamp();
    private TaskCompletionSource? usedAgain;

    /// <summary>Notes a request or an open feed. The first after an idle time has every server probed at once.</summary>
    public void NoteUse()
    {
        if (time.GetElapsedTime(Volatile.Read(ref used)) < InUse)
        {
            return;
        }
        lock (gate)
        {
            Volatile.Write(ref used, time.GetTimestamp());
            usedAgain?.SetResult();
            usedAgain = null;
        }
    }

    /// <summary>Ends when the next probe is due.</summary>
    public Task WaitAsync(CancellationToken ct)
    {
        lock (gate)
        {
            if (time.GetElapsedTime(used) < IdleAfter)
            {
                return Task.Delay(time.UntilNext(InUse), time, ct);
            }
            usedAgain ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            return Task.WhenAny(usedAgain.Task, Task.Delay(time.UntilNext(Idle), time, ct));
        }
    }
}
