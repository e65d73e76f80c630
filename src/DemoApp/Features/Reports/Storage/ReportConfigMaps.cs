using DemoApp.Features.Reports.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Reports.Storage;

/// <summary>Keeps each report in a ConfigMap of the home cluster, where every replica finds it. These large ones are not watched.</summary>
internal sealed class ReportConfigMaps(ConfigMaps maps) : IReportStorage
{
    /// <summary>An object of Kubernetes may have 1 MiB, with all that is around the data.</summary>
    public const int Largest = 900_000;

    private const string Key = "report.json";
    private const string Prefix = "demoapp-report-";
    private static readonly (string Key, string Value) Label = ("demoapp", "report");

    public TimeSpan CacheLifetime => TimeSpan.FromSeconds(3);

    public DateTime? ChangedAt => null;

    public string Describe(string id) => $"ConfigMap {Prefix}{id}";

    public async Task<IEnumerable<ReportEntry>> ListAsync(CancellationToken ct) =>
        from map in await maps.ListVersionsAsync("reports", $"{Label.Key}={Label.Value}", ct)
        where map.Name.StartsWith(Prefix, StringComparison.Ordinal)
        select new ReportEntry(map.Name[Prefix.Length..], map.Version);

    public async Task<string?> ReadAsync(string id, CancellationToken ct) => (await maps.ReadAsync(Prefix + id, ct))?.Require(Key);

    public Task WriteAsync(Report report, CancellationToken ct) =>
        maps.PutAsync(new(Prefix + report.Id, [new(Key, ReportCut.Fit(report, Largest))], Label), ct);

    public Task DeleteAsync(string id, CancellationToken ct) => maps.DeleteAsync(Prefix + id, ct);
}
