using System.Net;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Database;
using DemoApp.Lab.Hosting.Data;
using DemoApp.Lab.Network;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting.Nodes;

/// <summary>What one cluster's node does by itself, with or without an API server: the database's processes, and the addresses that lead
/// to them.</summary>
internal sealed class LabNode : IAsyncDisposable
{
    private readonly string name;
    private readonly string service;
    private readonly string state;
    private readonly bool bootstraps;
    private readonly TimeProvider time;
    private readonly RunningNodes record;

    public LabNode(LabPlan plan, int index, PodNetwork network, LabLinks links, TimeProvider time, ILoggerFactory loggers)
    {
        var address = plan.Addresses.Clusters[index];
        (name, service) = (address.Name, address.Database);
        (state, bootstraps, this.time) = (plan.Directory.StateOf(name), plan.Options.Bootstrap, time);
        var directory = plan.Directory.OfCluster(name);
        record = new(Path.Combine(directory, "running"));
        var memory = MemoryLimits.From(plan.Options);
        var options = new SiteDatabaseOptions
        {
            Site = name,
            Directory = directory,
            Memory = memory.Testdb,
            MaxMemory = memory.MaxTestdb,
            Password = plan.Options.TestdbPassword,
            StrictSlots = plan.Options.TestdbSlots == LabSlots.Strict,
            FindOrigin = network.Connections.FindOrigin,
        };
        Database = new(options, time, loggers);
        Pods = new(network, index);
        Host = new(Database, Pods, network, record, KubeconfigFile.Namespace);
        var listenAddress = IPAddress.Parse(plan.Options.TestdbAddress);
        Proxy = new(address.Services.ToDictionary(s => s.Key, s => new IPEndPoint(listenAddress, s.Value.Port)), network, time, loggers);
        var faults = new FaultFile(Path.Combine(directory, "faults.json"), new(time, loggers.CreateLogger<DamagedFiles>()));
        Faults = new(Pods, network, Host, links, faults);
    }

    /// <summary>The cluster began a moment ago, from its image: nothing that it says runs was interrupted.</summary>
    public bool IsFresh { get; private set; }

    public SiteDatabase Database { get; }

    public LabDatabaseHost Host { get; }

    public LabPodAddresses Pods { get; }

    public LabServiceProxy Proxy { get; }

    public LabNetworkFaults Faults { get; }

    /// <summary>Must precede every start of the database. A cluster without stored objects has no faults to wait for.</summary>
    public void RestoreFaults() => Faults.Restore(holdLinksIfUnknown: File.Exists(state));

    /// <summary>
    /// Starts the database where it served when the lab ended, and opens its address: the control plane finds it running, as it finds the
    /// containers of a node that it has lost sight of.
    /// </summary>
    /// <exception cref="DatabaseStartException">The files cannot be read.</exception>
    /// <exception cref="PortTakenException">Another program has the address of testdb.</exception>
    public async Task ResumeAsync(CancellationToken ct)
    {
        IsFresh = !bootstraps && !File.Exists(state);
        var running = IsFresh ? ClusterImage.Unpack(state, name, time.GetUtcNow()) : record.Read();
        if (running is not [var serving, ..])
        {
            return;
        }

        foreach (var pod in running)
        {
            await Host.StartNodeAsync(pod, ct);
        }

        var ip = Pods.Reserve(KubeconfigFile.Namespace, serving);
        await Host.ServeAsync(serving, ct);
        Proxy.Open(new(service, null, LabNames.DatabasePort, [(ip, LabNames.DatabasePort)]));
    }

    public async ValueTask DisposeAsync()
    {
        Faults.Dispose();
        await Proxy.DisposeAsync();
        await Database.DisposeAsync();
        Host.Dispose();
    }
}
