namespace DemoApp.Features.Reports.Model;

/// <summary>A write is checked when its client gets the shop again during the run. If a database stops, only later checks count.</summary>
/// <param name="Total">How many writes the run could have lost, including those from before it.</param>
/// <param name="Checked">How many were looked for. It can exceed the total, because each replica counts what cookies claim.</param>
internal sealed record WriteCoverage(long Total, long Checked)
{
    /// <summary>At least this many writes were not checked.</summary>
    public long Unchecked => Math.Max(0, Total - Checked);
}
