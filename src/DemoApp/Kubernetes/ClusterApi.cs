namespace DemoApp.Kubernetes;

/// <summary>The clients of one cluster's API server. They share one connection.</summary>
internal sealed class ClusterApi : IDisposable
{
    public ClusterApi(ClusterConfig config, TimeProvider time)
    {
        Config = config;
        Client = new(config);
        Reader = new(Client, config.Namespace);
        Calls = new(config, Client, TimeSpan.FromSeconds(10), time);
        Maps = new(Calls, Reader);
        Commands = new(Calls, Maps);
        Leases = new(Calls);
        Credentials = new(Calls, Reader);
        Access = new(Calls);
        Users = new(Calls);
    }

    public ClusterConfig Config { get; }

    public ClusterClient Client { get; }

    public ApiReader Reader { get; }

    public ApiCalls Calls { get; }

    public ClusterCommands Commands { get; }

    public ClusterLeases Leases { get; }

    public ConfigMaps Maps { get; }

    public RedbCredentialsReader Credentials { get; }

    public ClusterAccess Access { get; }

    public ClusterUsers Users { get; }

    public void Dispose() => Client.Dispose();
}
