using DemoApp.Features.Strategies;

namespace DemoApp.Features.Board;

/// <summary>What the board reads of a lab's <c>GET /api/v1/reports/{id}</c>.</summary>
/// <param name="Status">The figures may change while it is "running".</param>
internal sealed record LabReport(string Id, string Status, LabWaits? Waits = null);

/// <param name="Defaults">The test client with the library's default settings.</param>
/// <param name="Shop">The test client with the shop's timeout and circuit breaker.</param>
internal sealed record LabWaits(LabWait Defaults, LabWait Shop)
{
    /// <summary>Whether the team's own report shows them.</summary>
    public bool AreComparable => Defaults.IsMeasured && Shop.IsMeasured;
}

/// <param name="P50Ms">The median time until the reply or the error, in milliseconds.</param>
internal sealed record LabWait(int Requests, double P50Ms)
{
    public bool IsMeasured => Requests >= OutageWaits.MinRequests && P50Ms >= 0;
}
