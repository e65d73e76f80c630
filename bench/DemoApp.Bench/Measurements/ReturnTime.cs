using System.Diagnostics;
using DemoApp.Bench.Load;
using DemoApp.Bench.Proxies;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>
/// Times the first page after the database answers again. Every site has a proxy of its own, so the outages of a round overlap and
/// end one after the other.
/// </summary>
internal static class ReturnTime
{
    /// <summary>This is no multiple of the probe interval, or all outages would end at the same point between two probes.</summary>
    private const double SecondsApart = 0.419;
    private const int VisitorsPerSite = 5;
    private static readonly int Sites = Runs.Size(20, quick: 3);
    private static readonly (string Connections, EndpointState Fault, bool ResetAtEnd)[] Outages =
    [
        ("dead", EndpointState.BlackHole, false), ("closed", EndpointState.Withdrawn, false),
        ("frozen", EndpointState.Frozen, false), ("reset", EndpointState.BlackHole, true),
    ];

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var redis = await Servers.RedisAsync(ct);
        await using var services = new Disposables<TestdbService>(Enumerable.Range(0, Sites).Select(_ => new TestdbService(redis.Port)));
        await using var shop = await Servers.DemoAppAsync([.. services.All.Select(service => service.Port)], ct);
        using var load = new SteadyLoad(shop.Address);
        var worst = 0.0;
        await VisitAsync(load, Runs.WaitAsync(5, ct));
        foreach (var (connections, fault, resetAtEnd) in Outages)
        {
            await VisitAsync(load, Runs.WaitAsync(1, ct));
            var returns = Task.WhenAll(services.All.Select(async (service, site) =>
            {
                service.Set(service.Endpoints[0], fault);
                await Runs.WaitAsync(2 + (site * SecondsApart), ct);
                service.Set(service.Endpoints[0], EndpointState.Serving, resetAtEnd);
                return await FirstPageAsync(load, site, ct);
            }));
            var visits = await VisitAsync(load, returns);
            if (visits.Index().Where(visit => !visit.Item.IsSuccess).DistinctBy(visit => visit.Index % Sites).Count() < Sites)
            {
                throw new InvalidOperationException($"Not every site had an outage while its connections were {connections}.");
            }
            var seconds = await returns;
            Console.WriteLine($"  old connections {connections}: median {seconds.Median():0.000} s, p95 {seconds.Percentile(95):0.000} s");
            worst = Math.Max(worst, seconds.Percentile(95));
        }
        return [Figure.AtMost("time from the database's return to the first page, p95", worst, 0.1, "s")];
    }

    private static HttpRequestMessage Page(int site) => SteadyLoad.Get($"/sites/{Servers.SiteName(site)}");

    private static Task<Response[]> VisitAsync(SteadyLoad load, Task until) =>
        load.RunAsync(Sites * VisitorsPerSite, n => Page(n % Sites), until);

    /// <summary>Asks every 5 ms without waiting for earlier answers. The time is infinite if the page does not come back.</summary>
    private static async Task<double> FirstPageAsync(SteadyLoad load, int site, CancellationToken ct)
    {
        var started = Stopwatch.GetTimestamp();
        List<Task<Response>> sent = [];
        while (!sent.Exists(request => request is { IsCompleted: true, Result.IsSuccess: true })
            && Stopwatch.GetElapsedTime(started).TotalSeconds < SteadyLoad.TimeoutSeconds)
        {
            sent.Add(load.SendAsync(Page(site), started));
            await Runs.WaitAsync(0.005, ct);
        }
        return (await Task.WhenAll(sent)).Min(response => response.IsSuccess ? response.Seconds : double.PositiveInfinity);
    }
}
