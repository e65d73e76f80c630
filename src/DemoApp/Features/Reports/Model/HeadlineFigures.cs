using System.Text.Json.Serialization;

namespace DemoApp.Features.Reports.Model;

/// <summary>The figures at the top of the report's page.</summary>
/// <param name="Cluster">Their cluster. A report's own are about the first whose shop failed, or else the one where the run began.</param>
/// <param name="ShopDowntimeSeconds">How long its shop answered with errors. Null if an old report did not measure that.</param>
/// <param name="DatabaseDowntimeSeconds">How long its own database refused connections, returned errors or was silent.</param>
/// <param name="NoPodReadySeconds">How long none of its database pods was ready.</param>
/// <param name="PodsBackSeconds">How long all pods were ready again while the database was still down.</param>
/// <param name="WritesLost">How many acknowledged writes are lost or still missing, in all clusters. Null if none was checked.</param>
internal sealed record HeadlineFigures(
    string Cluster, double? ShopDowntimeSeconds, double DatabaseDowntimeSeconds, double NoPodReadySeconds, double PodsBackSeconds,
    long? WritesLost)
{
    /// <summary>How long the port-forward or the Service was broken. The database's downtime leaves that out. It is absent if 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double DatabaseUnknownSeconds { get; init; }
}
