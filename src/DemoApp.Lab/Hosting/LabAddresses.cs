using System.Net;
using DemoApp.Lab.Controllers;

namespace DemoApp.Lab.Hosting;

/// <summary>Where the lab is reached once the host runs; known before it starts.</summary>
/// <param name="Kubeconfig">Full path of the kubeconfig file: one context per cluster, named as the cluster.</param>
/// <param name="Clusters">In order; the first is the home cluster.</param>
/// <param name="CaFile">The full path of the PEM certificate of the lab's certificate authority.</param>
public sealed record LabAddresses(string Kubeconfig, IReadOnlyList<LabClusterAddress> Clusters, string CaFile)
{
    /// <summary>False with <c>Lab:Kubeconfig</c>, where the API servers are real.</summary>
    public bool HasOwnApis { get; init; }

    /// <summary>The credentials that a new cluster has in its rec's Secret. The availability API requires them.</summary>
    public const string InitialRestApiUser = "demo@example.com", InitialRestApiPassword = "lab";
}

/// <summary>The addresses of one cluster.</summary>
/// <param name="Name">Of the cluster, its rec and its kubeconfig context.</param>
/// <param name="KubernetesApi">Base address of the API server.</param>
/// <param name="Testdb">Service testdb: refuses while the service has no endpoint.</param>
/// <param name="TestdbFederated">Service testdb-federated: refuses until the Service object exists.</param>
/// <param name="RestApi">The base address of Redis Enterprise's availability API.</param>
public sealed record LabClusterAddress(string Name, Uri KubernetesApi, IPEndPoint Testdb, IPEndPoint TestdbFederated, Uri RestApi)
{
    /// <summary>The name of the database and its Service.</summary>
    public string Database { get; init; } = LabNames.Database;

    /// <summary>The address of each service that can be reached from outside the cluster, by the service's name.</summary>
    internal IReadOnlyDictionary<string, IPEndPoint> Services => new Dictionary<string, IPEndPoint>
    {
        [Database] = Testdb,
        ["testdb-federated"] = TestdbFederated,
    };
}
