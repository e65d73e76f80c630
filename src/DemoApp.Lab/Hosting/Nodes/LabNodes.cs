using DemoApp.Lab.Network;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting.Nodes;

/// <summary>The nodes of all clusters, on one network.</summary>
internal sealed class LabNodes : IAsyncDisposable
{
    private readonly bool isGuest;

    public LabNodes(LabPlan plan, TimeProvider time, ILoggerFactory loggers)
    {
        isGuest = plan.IsGuest;
        Network = new(isGuest ? PodNetwork.BesideGenuinePods : PodNetwork.Usual);
        var links = new LabLinks();
        All = [.. plan.Addresses.Clusters.Select((_, index) => new LabNode(plan, index, Network, links, time, loggers))];
        links.Connect([.. All.Select(node => node.Database)]);
    }

    public PodNetwork Network { get; }

    public IReadOnlyList<LabNode> All { get; }

    /// <summary>What runs in a cluster that is not the lab's is for that cluster to say.</summary>
    private IReadOnlyList<LabNode> Own => isGuest ? [] : All;

    /// <inheritdoc cref="LabNode.ResumeAsync"/>
    public async Task ResumeAsync(CancellationToken ct)
    {
        foreach (var node in All)
        {
            node.RestoreFaults();
        }

        foreach (var node in Own)
        {
            await node.ResumeAsync(ct);
        }
    }

    /// <summary>Each takes its snapshot: side by side, so that Ctrl-C stays quick with eight clusters.</summary>
    public async ValueTask DisposeAsync() => await Task.WhenAll(All.Select(node => node.DisposeAsync().AsTask()));
}
