using DemoApp.Kubernetes.Tunnels;

namespace DemoApp.Features.Board;

/// <summary>Polls one lab. Each lab has its own loop and connection, so a slow one delays no other.</summary>
/// <param name="forward">The way to a lab that has no address.</param>
internal sealed class TeamMonitor(LabClient lab, LoopbackForward? forward, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(800);

    /// <summary>Each new connection of a port-forward costs the hosting cluster two calls.</summary>
    private static readonly TimeSpan IntervalAfterFailure = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(5);

    /// <summary>A busy node needs many seconds to open a port-forward.</summary>
    private static readonly TimeSpan ForwardTimeout = TimeSpan.FromSeconds(25);

    private volatile TeamStatus status = new(time.GetUtcNow(), Progress: null, new(LabProblem.Connecting, "Connecting."));

    public TeamStatus Status => status;

    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            status = await PollAsync(status, ct);
            await Task.Delay(status.Failure is null ? Interval : IntervalAfterFailure, time, ct);
        }
    }

    private async Task<TeamStatus> PollAsync(TeamStatus last, CancellationToken ct)
    {
        var isReconnecting = last.Failure is not null;
        var timeout = isReconnecting && forward is not null ? ForwardTimeout : PollTimeout;
        try
        {
            var progress = await lab.ReadProgressAsync(timeout, ct);
            var seen = last with { At = time.GetUtcNow(), Progress = progress, Failure = null };

            // Only a restart changes a lab's passcode. Repeated wrong ones would lock out everybody who shares the board's address.
            if (isReconnecting && lab.CanSignIn)
            {
                return seen with { IsPasscodeRefused = !await lab.IsPasscodeAcceptedAsync(timeout, ct) };
            }
            return seen;
        }
        catch (LabException e) when (e.Problem == LabProblem.Down && forward?.Error is { } cause)
        {
            return last with { Failure = new(LabProblem.Down, $"The port-forward failed: {cause.TrimEnd('.')}.") };
        }
        catch (LabException e)
        {
            return last with { Failure = e };
        }
    }
}
