using System.Text;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Storage;

/// <summary>Makes a record fit where little fits, and has it say so.</summary>
internal static class ReportCut
{
    public static string Fit(Report report, int most)
    {
        var text = ReportJson.Write(report);
        while (Encoding.UTF8.GetByteCount(text) > most)
        {
            report = report.Seconds.At.Length > 60
                ? report with { Seconds = report.Seconds.Halved() }
                : report with { Events = report.Events[..(report.Events.Length / 2)] };
            report = report with
            {
                Cut = $"To save space, the charts have one point every {report.Seconds.Step} seconds, and "
                    + $"events after number {report.Events.LastOrDefault()?.Sequence ?? 0} are left out.",
            };
            text = ReportJson.Write(report);
        }
        return text;
    }
}
