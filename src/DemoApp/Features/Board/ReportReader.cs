namespace DemoApp.Features.Board;

/// <summary>Reads the report of a team's repaired outage until it is final. It has its own loop, so a large report delays no row.</summary>
internal sealed class ReportReader(LabClient lab, TeamMonitor monitor, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>A lab builds a running report anew for each call.</summary>
    private static readonly TimeSpan IntervalAfterRead = TimeSpan.FromSeconds(10);

    private volatile LabReport? last;

    /// <summary>Null until the outage that the team's progress names is repaired and measured.</summary>
    public LabWaits? Waits => last is { Waits.AreComparable: true } report && report.Id == ReportId ? report.Waits : null;

    private string? ReportId => monitor.Status.Progress?.Outage is { Status: "repaired" } outage ? outage.Report : null;

    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            if (ReportId is not { } id || monitor.Status.Failure is not null || IsFinal(id))
            {
                await Task.Delay(Interval, time, ct);
                continue;
            }

            last = await TryReadAsync(id, ct) ?? last;
            await Task.Delay(IntervalAfterRead, time, ct);
        }
    }

    private bool IsFinal(string id) => last is { Status: not "running" } report && report.Id == id;

    /// <returns>Null if the lab has deleted the report, or does not answer. The team's row tells of the latter.</returns>
    private async Task<LabReport?> TryReadAsync(string id, CancellationToken ct)
    {
        try
        {
            return await lab.ReadReportAsync(id, ct);
        }
        catch (LabException)
        {
            return null;
        }
    }
}
