using DemoApp.Lab.Controllers.Chaos;
using DemoApp.Lab.Network;
using DemoApp.Lab.Network.Faults;

namespace DemoApp.Lab.Hosting.Nodes;

/// <summary>
/// Puts the faults of one cluster where its pods are now: a pod that comes back with a new address meets them as well. A link to another
/// cluster meets those of the pod that has the endpoint.
/// </summary>
internal sealed class LabNetworkFaults : INetworkFaults, IDisposable
{
    private readonly Lock gate = new();
    private readonly LabPodAddresses addresses;
    private readonly PodNetwork network;
    private readonly LabDatabaseHost host;
    private readonly LabLinks links;
    private readonly FaultFile file;
    private IReadOnlyList<NetworkFault> programmed = [];
    private bool holdsLinks;

    public LabNetworkFaults(LabPodAddresses addresses, PodNetwork network, LabDatabaseHost host, LabLinks links, FaultFile file)
    {
        (this.addresses, this.network, this.host, this.links, this.file) = (addresses, network, host, links, file);
        network.Changed += Apply;
    }

    /// <summary>Whether a partition separates the clients from the pod that has the database's endpoint.</summary>
    public bool IsEndpointPartitioned =>
        host.Endpoint is { } pod && programmed.Any(f => f.To is null && f.Effect.Cut && f.Pods.Contains(pod));

    /// <summary>Applies the faults of the last run until the controller programs the current ones.</summary>
    /// <param name="holdLinksIfUnknown">Keeps the links cut until then if the file is missing or damaged.</param>
    public void Restore(bool holdLinksIfUnknown)
    {
        var stored = file.Read();
        lock (gate)
        {
            programmed = stored ?? [];
            holdsLinks = stored is null && holdLinksIfUnknown;
        }
        Apply();
    }

    public void Program(IReadOnlyList<NetworkFault> faults)
    {
        lock (gate)
        {
            programmed = faults;
            holdsLinks = false;
            file.Write(faults);
        }
        Apply();
    }

    public async Task<bool> KillConnectionsAsync(IReadOnlyList<string> pods)
    {
        var dropPackets = PacketFilter.IsAvailable();
        var dropped = await Task.WhenAll(addresses.In(KubeconfigFile.Namespace).Where(address => pods.Contains(address.Pod))
            .Select(address => network.TrafficOf(address.Ip).Connections.KillAsync(dropPackets)));
        return dropPackets && !dropped.Contains(false);
    }

    public void Dispose() => network.Changed -= Apply;

    private void Apply()
    {
        lock (gate)
        {
            foreach (var (pod, ip) in addresses.In(KubeconfigFile.Namespace))
            {
                var met = programmed.Where(f => f.To is null && f.Pods.Contains(pod)).ToArray();
                network.TrafficOf(ip).Set(Sum(met.Where(f => f.Inwards)), Sum(met.Where(f => f.Outwards)));
            }
            var site = host.Site;
            foreach (var other in links.OthersThan(site))
            {
                NetworkFault[] met = holdsLinks
                    ? [new([], other, Outwards: true, Inwards: true, NetworkEffect.Partition)]
                    : [.. programmed.Where(f => f.To == other && f.Pods.Any(CarriesLinks))];
                links.Set(site, site, other, Sum(met.Where(f => f.Outwards)));
                links.Set(site, other, site, Sum(met.Where(f => f.Inwards)));
            }
        }
    }

    /// <summary>A primary replicates even while its endpoint is closed. Any pod may be the primary then.</summary>
    private bool CarriesLinks(string pod) => host.Endpoint is not { } endpoint || endpoint == pod;

    private static TrafficFault Sum(IEnumerable<NetworkFault> faults) => faults.Aggregate(
        TrafficFault.None,
        (sum, f) => sum.And(new(f.Effect.Cut, f.Effect.Delay, f.Effect.Jitter, f.Effect.Loss, f.Effect.BytesPerSecond)));
}
