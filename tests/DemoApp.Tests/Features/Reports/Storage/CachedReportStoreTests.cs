using System.Collections.Immutable;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Reports.Documents;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

public sealed class CachedReportStoreTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Viewers_ShareEachRead_AndSeeAChangeSoonAfter()
    {
        var (store, clock, report) = (new CountingStore(), new FakeTimeProvider(), Samples.Report());
        var cache = new CachedReportStore(store, clock);
        await store.KeepAsync(report, Ct);

        for (var viewer = 1; viewer <= 50; viewer++)
        {
            Assert.Single(await cache.ListAsync(Ct));
            Assert.Same(report, await cache.FindAsync(report.Id, Ct));
            Assert.Null(await cache.FindAsync($"{report.Id}{viewer}", Ct));
        }
        Assert.Equal(3, store.Reads);

        await store.KeepAsync(report with { By = "anna" }, Ct);
        clock.Advance(TimeSpan.FromSeconds(3));
        Assert.Equal("anna", (await cache.FindAsync(report.Id, Ct))?.By);
    }

    private sealed class CountingStore : IReportKeeper
    {
        private Report only = null!;

        public int Reads { get; private set; }

        public Task KeepAsync(Report report, CancellationToken cancellationToken) => Task.FromResult(only = report);

        public Task<ImmutableArray<ReportSummary>> ListAsync(CancellationToken cancellationToken) =>
            CountAsync(ImmutableArray.Create(only.Summarize()));

        public Task<IEnumerable<string>> IdsAsync(CancellationToken cancellationToken) => CountAsync<IEnumerable<string>>([only.Id]);

        public Task<Report?> FindAsync(string id, CancellationToken cancellationToken) => CountAsync(id == only.Id ? only : null);

        private Task<T> CountAsync<T>(T result)
        {
            Reads++;
            return Task.FromResult(result);
        }
    }
}
