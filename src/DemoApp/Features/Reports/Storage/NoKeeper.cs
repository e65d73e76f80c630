using System.Collections.Immutable;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Storage;

/// <summary>Keeps nothing beyond the program.</summary>
internal sealed class NoKeeper : IReportKeeper
{
    public Task KeepAsync(Report report, CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<ImmutableArray<ReportSummary>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult(ImmutableArray<ReportSummary>.Empty);

    public Task<IEnumerable<string>> IdsAsync(CancellationToken cancellationToken) => Task.FromResult<IEnumerable<string>>([]);

    public Task<Report?> FindAsync(string id, CancellationToken cancellationToken) => Task.FromResult<Report?>(null);
}
