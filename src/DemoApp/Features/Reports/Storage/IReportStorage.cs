using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Storage;

/// <summary>The place where <see cref="ReportStore"/> keeps the text of each report.</summary>
internal interface IReportStorage
{
    /// <summary>How long viewers may share the result of one read.</summary>
    TimeSpan CacheLifetime { get; }

    /// <summary>When a report was last saved or deleted, which ends a shared read early. It is null if asking would cost a call.</summary>
    DateTime? ChangedAt { get; }

    /// <summary>Says where a report is, for the log.</summary>
    string Describe(string id);

    /// <summary>Lists what is named like a report, in any order, without reading it.</summary>
    Task<IEnumerable<ReportEntry>> ListAsync(CancellationToken ct);

    /// <returns>Null if there is no such report.</returns>
    Task<string?> ReadAsync(string id, CancellationToken ct);

    Task WriteAsync(Report report, CancellationToken ct);

    Task DeleteAsync(string id, CancellationToken ct);
}

/// <param name="Version">Changes whenever the report's text does.</param>
internal sealed record ReportEntry(string Id, string Version);
