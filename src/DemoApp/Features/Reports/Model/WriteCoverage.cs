namespace DemoApp.Features.Reports.Model;

/// <summary>A write is checked when its client gets the shop again during the run. If a database stops, only later checks count.</summary>
/// <param name="Total">How many writes the run could have lost, including those from before it.</param>
/// <param name="Checked">How many of them were looked for.</param>
internal sealed record WriteCoverage(long Total, long Checked)
{
    /// <summary>How many of them were not looked for.</summary>
    public long Unchecked => Math.Max(0, Total - Checked);
}
