namespace DemoApp.Lab.Hosting;

/// <summary>The settings of the lab, section <c>Lab</c> of the configuration.</summary>
public sealed class LabOptions
{
    internal const int MaxClusters = 8;

    /// <summary>
    /// How many clusters: 2 to 8, named demo-clustera, demo-clusterb and so on, or as the contexts of <see cref="Kubeconfig"/>.
    /// </summary>
    public int Clusters { get; set; } = 2;

    /// <summary>Every wait of the lab is multiplied by it: 1 is a recovery of 30 to 60 seconds, 0.05 one of about two.</summary>
    public double Pace { get; set; } = 1.0;

    /// <summary>Where certificates, the kubeconfig and the databases' files are kept; relative to the content root.</summary>
    public string DataDirectory { get; set; } = ".lab";

    /// <summary>Start with the lab's own files in <see cref="DataDirectory"/> removed.</summary>
    public bool Reset { get; set; }

    /// <summary>
    /// A new cluster comes up as on the day it is installed, one node after another; else it begins as that ended.
    /// </summary>
    public bool Bootstrap { get; set; }

    /// <summary>Kubernetes API of the first cluster; each further one a port higher. 0: free ports are chosen.</summary>
    public int KubernetesPort { get; set; } = 7443;

    /// <summary>
    /// Service testdb of the first cluster; each further one 1000 higher, testdb-federated one above. 0: free ports are chosen.
    /// </summary>
    public int TestdbPort { get; set; } = 11069;

    /// <summary>The IPv4 address that testdb and testdb-federated listen on. Any but loopback needs <see cref="TestdbPassword"/>.</summary>
    public string TestdbAddress { get; set; } = "127.0.0.1";

    /// <summary>The password of testdb in all clusters, or null for none.</summary>
    public string? TestdbPassword { get; set; }

    /// <summary>
    /// The port of the first cluster's availability API; each further cluster uses the next one. 0 picks free ports. If it is null, the
    /// port is 9443 while the lab's other ports have their defaults, and a free one otherwise.
    /// </summary>
    public int? RestApiPort { get; set; }

    /// <summary>
    /// The memory limit of testdb in each cluster, such as 64MB, which its REDB can only lower. Without it, the limit is 256MB, and the
    /// REDB can raise it to 1GB.
    /// </summary>
    public string? TestdbMemory { get; set; }

    /// <summary>The memory that the objects of each of the lab's own API servers may take.</summary>
    public string ObjectMemory { get; set; } = "1GB";

    /// <summary>Whether testdb accepts keys of several hash slots in one command, transaction or script.</summary>
    public LabSlots TestdbSlots { get; set; } = LabSlots.Strict;

    /// <summary>
    /// A kubeconfig: its first <see cref="Clusters"/> contexts are the clusters, named as the contexts, and the lab starts no API server
    /// of its own. Null: the lab's own API servers.
    /// </summary>
    public string? Kubeconfig { get; set; }

    /// <summary>
    /// With <see cref="Kubeconfig"/>: the IP address by which the API servers reach this machine, for exec and logs. Null: the address
    /// this machine has towards each cluster.
    /// </summary>
    public string? NodeAddress { get; set; }

    /// <summary>With <see cref="Kubeconfig"/>: the name of the database, its REDB, its REAADB and its Service.</summary>
    public string DatabaseName { get; set; } = "testdb";

    /// <summary>What plays the clusters' federated services.</summary>
    public LabFederation Federation { get; set; } = LabFederation.Calico;
}

/// <summary>How testdb treats hash slots (<c>Lab:TestdbSlots</c>).</summary>
public enum LabSlots
{
    /// <summary>Any keys may be used together, as on a single Redis server.</summary>
    Any,

    /// <summary>Keys of several slots are refused, as by a real Active-Active database.</summary>
    Strict,
}

/// <summary>The product that federates services between the lab's clusters (<c>Lab:Federation</c>).</summary>
public enum LabFederation
{
    /// <summary>Calico Enterprise: federated services.</summary>
    Calico,

    /// <summary>The Multi-Cluster Services API.</summary>
    Mcs,

    /// <summary>Cilium Cluster Mesh.</summary>
    Cilium,

    /// <summary>Linkerd's multicluster extension.</summary>
    Linkerd,

    /// <summary>Services are not federated.</summary>
    None,
}
