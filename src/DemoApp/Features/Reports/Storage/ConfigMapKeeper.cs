using System.Collections.Immutable;
using System.Text.Json;
using DemoApp.Features.Reports.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>A ConfigMap a run, in the home cluster: every replica finds it, and <c>kubectl get configmap -l demoapp=report</c>.</summary>
internal sealed class ConfigMapKeeper(ClusterApis clusters, ReportOptions options, ILogger<ConfigMapKeeper> logger) : IReportKeeper
{
    /// <summary>An object of Kubernetes may have 1 MiB, with all that is around the data.</summary>
    public const int Largest = 900_000;

    private const string Key = "report.json";
    private const string Prefix = "demoapp-report-";

    private readonly SummaryCache summaries = new(logger, shared: true);
    private readonly UnreadableRecords unreadable = new(logger);

    private ConfigMaps Maps => clusters.Home.Maps;

    public async Task KeepAsync(Report report, CancellationToken cancellationToken)
    {
        await Maps.PutAsync(new(Prefix + report.Id, [new(Key, ReportCut.Fit(report, Largest))], ("demoapp", "report")), cancellationToken);
        foreach (var old in (await IdsAsync(cancellationToken)).Skip(options.Most))
        {
            await DeleteAsync(old, cancellationToken);
        }
    }

    public async Task<ImmutableArray<ReportSummary>> ListAsync(CancellationToken cancellationToken) =>
        await summaries.OfAsync(await IdsAsync(cancellationToken), id => FindAsync(id, cancellationToken));

    public async Task<Report?> FindAsync(string id, CancellationToken cancellationToken)
    {
        if (!ReportJson.IsId(id) || await Maps.ReadAsync(Prefix + id, cancellationToken) is not { } map)
        {
            return null;
        }

        var name = $"ConfigMap {Prefix}{id}";
        try
        {
            var text = map.Data.GetValueOrDefault(Key) ?? throw new JsonException($"The key {Key} is missing.");
            var report = ReportJson.Read(text, $"Report {id}");
            unreadable.Remove(name);
            return report;
        }
        catch (JsonException e)
        {
            unreadable.Add(name, e.Message);
            return null;
        }
    }

    /// <summary>Leaves a report that it cannot read, because a person or a later release still can.</summary>
    private async Task DeleteAsync(string id, CancellationToken cancellationToken)
    {
        try
        {
            if (await FindAsync(id, cancellationToken) is not null)
            {
                await Maps.DeleteAsync(Prefix + id, cancellationToken);
            }
        }
        catch (NewerFormatException)
        {
        }
    }

    /// <summary>The newest first: an id begins with its time.</summary>
    public async Task<IEnumerable<string>> IdsAsync(CancellationToken cancellationToken) =>
        (await Maps.ListVersionsAsync("reports", "demoapp=report", cancellationToken)).Select(map => map.Name)
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..]).Where(ReportJson.IsId).OrderDescending(StringComparer.Ordinal);
}
