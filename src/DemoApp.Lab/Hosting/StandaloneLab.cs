using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Database;
using DemoApp.Lab.Hosting.Availability;
using DemoApp.Lab.Hosting.Data;
using DemoApp.Lab.Hosting.Nodes;
using DemoApp.Lab.Network.Faults;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging.Abstractions;

namespace DemoApp.Lab.Hosting;

/// <summary>The parts of a lab that need no Kubernetes: free ports, testdb in two clusters, and the availability API.</summary>
public sealed class StandaloneLab : IAsyncDisposable
{
    private const string Node = "node-0";

    /// <summary>Each block has two free ports. Five servers with a proxy each need the most.</summary>
    private const int PortBlocks = 5;

    private static readonly string[] Names = ["demo-clustera", "demo-clusterb"];

    private readonly string directory;
    private readonly TimeProvider time;
    private readonly IReadOnlyList<LabClusterPorts> ports;
    private readonly RestApiListeners listeners = new(0, Names.Length, []);
    private readonly X509Certificate2 certificate;
    private SiteDatabase[] sites = [];
    private Task<WebApplication>? api;

    /// <param name="directory">Gets the certificate and the files of testdb.</param>
    public StandaloneLab(string directory, TimeProvider time)
    {
        (this.directory, this.time) = (directory, time);
        ports = LabPorts.Choose(new() { Clusters = PortBlocks, KubernetesPort = 0, TestdbPort = 0 });
        using var authority = LabCertificates.CreateAuthority(time.GetUtcNow());
        certificate = LabAuthority.ForServing(LabCertificates.CreateServer(authority, time.GetUtcNow()));
        File.WriteAllText(CaFile, authority.ExportCertificatePem());
    }

    /// <summary>Ten free ports. No other lab takes one of them while it is closed.</summary>
    public IReadOnlyList<int> Ports => [.. ports.SelectMany(block => new[] { block.Testdb, block.TestdbFederated })];

    /// <summary>A server certificate for 127.0.0.1 and localhost, signed by the authority in <see cref="CaFile"/>.</summary>
    public X509Certificate2 Certificate => certificate;

    public IEnumerable<Uri> RestApis => Names.Select((_, cluster) => listeners.GetUrl(cluster));

    public string CaFile => Path.Combine(directory, LabAuthority.AuthorityFile);

    /// <summary>Makes the kernel drop what arrives for the socket, except SYN and RST. Returns whether that is possible here.</summary>
    public static bool TryDropPackets(Socket socket) => PacketFilter.TryAttach(socket);

    /// <param name="password">Null lets every client in.</param>
    public Task StartTestdbAsync(string? password, CancellationToken ct)
    {
        sites = [.. Names.Select(name => new SiteDatabase(
            new() { Site = name, Directory = Path.Combine(directory, name), Password = password }, time, NullLoggerFactory.Instance))];
        new LabLinks().Connect(sites);
        return Task.WhenAll(sites.Select(site => Task.Run(() => ServeAsync(site, ct), ct)));
    }

    public IPEndPoint GetTestdb(int cluster) => sites[cluster].EndPoint;

    public async Task RestartTestdbAsync(int cluster, CancellationToken ct)
    {
        await sites[cluster].StopAsync(snapshot: true, ct);
        await ServeAsync(sites[cluster], ct);
    }

    /// <summary>Starts the availability API in the background. Its ports are open already, so an early client waits.</summary>
    /// <param name="observe">Returns the port of a cluster's address, and whether a database answers there.</param>
    public void StartAvailabilityApi(Func<int, (int Port, bool IsAvailable)> observe) => api = Task.Run(async () =>
    {
        var app = AvailabilityServer.Build(listeners, certificate, NullLoggerFactory.Instance, cluster =>
            new Member(Names[cluster], observe(cluster), sites.ElementAtOrDefault(cluster)));
        await app.StartAsync();
        return app;
    });

    public async ValueTask DisposeAsync()
    {
        if (api is not null)
        {
            await (await api).DisposeAsync();
        }
        foreach (var site in sites)
        {
            await site.DisposeAsync();
        }
        foreach (var cluster in ports)
        {
            cluster.Kubernetes?.Dispose();
        }
        listeners.Dispose();
        certificate.Dispose();
    }

    private static async Task ServeAsync(SiteDatabase site, CancellationToken ct)
    {
        await site.StartNodeAsync(Node, ct);
        await site.ServeAsync(Node, ct);
    }

    private sealed class Member(string name, (int Port, bool IsAvailable) address, SiteDatabase? site)
        : DatabaseMember(name, LabNames.Database, new(IPAddress.Loopback, address.Port))
    {
        public override bool IsAvailable => address.IsAvailable;

        public override TimeSpan Lag => site?.IncomingLag ?? TimeSpan.Zero;

        public override Task<bool> AuthenticateAsync(byte[] credentials, CancellationToken ct) => Task.FromResult(
            Encoding.UTF8.GetString(credentials) == $"{LabAddresses.InitialRestApiUser}:{LabAddresses.InitialRestApiPassword}");
    }
}
