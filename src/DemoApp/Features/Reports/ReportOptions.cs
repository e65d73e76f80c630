using System.ComponentModel.DataAnnotations;

namespace DemoApp.Features.Reports;

internal enum KeepReports
{
    Disk,
    ConfigMap,
    None,
}

/// <summary>Section <c>Report</c>.</summary>
internal sealed record ReportOptions
{
    public KeepReports Keep { get; init; } = KeepReports.Disk;

    /// <summary>The folder of the report files. It is a full path once the options are configured.</summary>
    public string Directory { get; set; } = "";

    /// <summary>How many reports are kept. The oldest is deleted first.</summary>
    [Range(1, 1000)]
    public int Most { get; init; } = 50;

    /// <summary><c>lab</c> or <c>real</c>, as written into each report. This is not a setting.</summary>
    public string Mode { get; internal set; } = "";
}
