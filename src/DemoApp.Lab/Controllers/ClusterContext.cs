using DemoApp.Lab.Controllers.Pods;
using DemoApp.Lab.Controllers.Pods.Nodes;
using k8s;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Controllers;

/// <summary>What every controller of one cluster needs.</summary>
internal sealed record ClusterContext(
    IKubernetes Client,
    string Namespace,
    string Rec,
    TimeProvider Time,
    Pace Pace,
    EventRecorder Events,
    PodLogBook Logs,
    ILoggerFactory Loggers)
{
    /// <summary>The node the lab's pods live on.</summary>
    public NodeEndpoint Node { get; init; } = NodeEndpoint.Own;

    /// <summary>The name of the database, its REDB and its Service.</summary>
    public string Database { get; init; } = LabNames.Database;

    /// <summary>The cluster began a moment ago with all that its objects say runs, instead of losing sight of it.</summary>
    public bool IsFresh { get; init; }

    /// <summary>The API servers of the lab's other clusters. A RemoteClusterConfiguration leads to no other address.</summary>
    public IReadOnlyCollection<Uri> RemoteServers { get; init; } = [];

    public LabVariant Variant { get; init; } = new();

    public Task Wait(TimeSpan wait, CancellationToken cancellationToken) => Task.Delay(Pace.Of(wait), Time, cancellationToken);

    /// <summary>Writes to the operator's log, the one `kubectl logs deploy/redis-enterprise-operator` reads.</summary>
    public void OperatorSays(string line) =>
        Logs.WriteByPrefix(Namespace, LabNames.OperatorDeployment + "-", LabNames.OperatorDeployment, line);
}
