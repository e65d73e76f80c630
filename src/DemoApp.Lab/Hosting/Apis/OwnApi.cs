using System.Security.Cryptography.X509Certificates;
using DemoApp.Lab.Controllers.Pods.Nodes;
using DemoApp.Lab.Hosting.Checkpoints;
using DemoApp.Lab.Hosting.Data;
using DemoApp.Lab.KubeApi;
using DemoApp.Lab.KubeApi.Pods;
using k8s;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting.Apis;

/// <summary>The lab's own API server of one cluster.</summary>
internal sealed class OwnApi : IClusterApi
{
    private readonly string invitation;

    public OwnApi(
        LabPlan plan, LabApiPlan.Own own, LabClusterAddress address, ContainerRuntime containers, AuditLog audit, ILoggerFactory loggers)
    {
        var (authority, memory) = (plan.Authority, MemoryLimits.From(plan.Options));
        // Whoever has a download can read the invitation's Secret, so it must not hold a token that outlives the passcode.
        invitation = KubeconfigFile.Compose([address], KubeconfigFile.GetServer, authority.AuthorityPem, plan.DownloadTokens);
        Server = new(
            new()
            {
                ClusterName = address.Name,
                Port = address.KubernetesApi.Port,
                Listener = own.Listener,
                Certificate = authority.Server,
                AuthorityPem = authority.AuthorityPem,
                Token = authority.Token,
                StateFile = plan.Directory.StateOf(address.Name),
                ViewerToken = authority.ViewerToken,
                DownloadToken = plan.DownloadTokens.Presenter,
                DownloadViewerToken = plan.DownloadTokens.Viewer,
                ServiceAccountKey = authority.ServiceAccountKey,
                ObjectMemory = memory.Objects,
                // The console's operations, and with them the reset, must work while the API server is full.
                ExemptUserAgent = "DemoApp/",
                AdmissionHook = new LabAdmission(address.Name, memory.MaxTestdb).Review,
                ExplainEmptyList = LabAdmission.ExplainEmptyList,
                Audit = audit.Add,
                Called = audit.CountCall,
                PodExec = containers.Exec,
                PodLogs = containers.Logs,
                PodPorts = containers.Ports,
            },
            containers.Time, loggers);
        Client = new(new KubernetesClientConfiguration
        {
            Host = address.KubernetesApi.GetLeftPart(UriPartial.Authority),
            AccessToken = authority.Token,
            SslCaCerts = [X509Certificate2.CreateFromPem(authority.AuthorityPem)],
        });
        Client.HttpClient.DefaultRequestHeaders.Add(AuditEvent.SkipHeader, "true");
        var damaged = new DamagedFiles(containers.Time, loggers.CreateLogger<DamagedFiles>());
        Checkpoint = new(Path.Combine(plan.Directory.OfCluster(address.Name), "checkpoint.json"), damaged);
        Restorer = new(Server, new(Client));
    }

    public KubeApiServer Server { get; }

    public Kubernetes Client { get; }

    public Checkpoint Checkpoint { get; }

    public ObjectRestorer Restorer { get; }

    public NodeEndpoint Node => NodeEndpoint.Own;

    public Task CheckAsync(CancellationToken ct) => Task.CompletedTask;

    /// <summary>It is in the data directory, which no other lab can have.</summary>
    public Task ClaimAsync(CancellationToken ct) => Task.CompletedTask;

    public Task Claimed { get; } = Task.CompletedTask;

    public Task StartAsync(CancellationToken ct) => Server.StartAsync(ct);

    public Task<string> InviteAsync(CancellationToken ct) => Task.FromResult(invitation);

    public Task StandInAsync(
        Func<CancellationToken, Task> manage, Func<CancellationToken, Task> schedule, Func<CancellationToken, Task> forget,
            CancellationToken ct) =>
        Task.WhenAll(manage(ct), schedule(ct), forget(ct));

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        Client.Dispose();
    }
}
