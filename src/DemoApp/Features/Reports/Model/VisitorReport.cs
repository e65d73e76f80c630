namespace DemoApp.Features.Reports.Model;

/// <summary>What the built-in visitor measured in one cluster during a run, in whole seconds.</summary>
/// <param name="Downtime">The total time in which it got 500 or 504.</param>
/// <param name="ToFailOver">From its first error to its first success while the local testdb was down; null without a failover.</param>
/// <param name="IsFailing">Whether its last visit failed.</param>
internal sealed record VisitorReport(long Downtime, long? ToFailOver, bool IsFailing);
