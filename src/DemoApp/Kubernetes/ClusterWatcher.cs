using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;
using DemoApp.Platform;
using Microsoft.Extensions.Logging;

namespace DemoApp.Kubernetes;

/// <summary>
/// One cluster, watched: rec, pods, the endpoints of its services and the route, and probed, which tells old from current.
/// </summary>
internal sealed partial class ClusterWatcher : IDisposable
{
    /// <summary>For the first answer of all: an API server that starts together with this program is not away.</summary>
    public static readonly TimeSpan FirstLimit = TimeSpan.FromSeconds(10);

    public const string DatabasePath = "apis/app.redislabs.com/v1alpha1";

    private const string RecPath = "apis/app.redislabs.com/v1/namespaces";

    private static readonly TimeSpan RetryEvery = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan ProbeEvery = TimeSpan.FromSeconds(2);

    /// <summary>With <see cref="ProbeEvery"/>, users learn within four seconds that a server hangs.</summary>
    private static readonly TimeSpan ProbeLimit = TimeSpan.FromSeconds(2);

    private readonly ClusterConfig config;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly ClusterClient client;
    private readonly ApiReader api;
    private readonly TableWatch recs;
    private readonly TableWatch pods;
    private readonly TableWatch slices;
    private readonly TableWatch endpoints;
    private readonly TableWatch routes;
    private readonly TableWatch databases;
    private readonly TableWatch activeActive;
    private readonly TableWatch federated;
    private readonly TableWatch chaos;
    private readonly ChaosPermission chaosPermission;
    private readonly FederationWatch federations;
    private readonly WatchRights rights;
    private readonly Lock gate = new();
    private readonly Lock telling = new();
    private readonly bool keeps;
    private volatile ClusterSnapshot current;

    /// <summary>What <see cref="current"/> is made of: a watch may know more already, and tells it next.</summary>
    private ClusterTables shown = new();
    private string fingerprint = "";

    /// <param name="keeps">Whether what the program keeps is kept in this cluster.</param>
    public ClusterWatcher(ClusterConfig config, TimeProvider time, ILogger logger, bool keeps = false)
    {
        (this.config, this.time, this.logger) = (config, time, logger);
        client = new(config);
        api = new ApiReader(client);
        var calls = new ApiCalls(config, client, time);
        (Maps, Accounts) = (new(calls, api), new(calls, api));
        (Commands, Access, Users) = (new(calls), new(calls), new(calls));
        (Leases, Records, this.keeps) = (new(calls), new(calls, api), keeps);
        recs = new(api, RecQuery, time, gate, Refresh);
        pods = Watch("api/v1", "pods");
        slices = Watch("apis/discovery.k8s.io/v1", "endpointslices");
        endpoints = Watch("api/v1", "endpoints");
        routes = Watch("api/v1", "configmaps", $"&fieldSelector=metadata.name%3D{ClusterConfig.RouteMap}");
        federated = Watch("api/v1", "services", $"&fieldSelector=metadata.name%3D{ClusterConfig.Federated}");
        chaos = Watch($"apis/{NetworkChaos.Group}/{NetworkChaos.Version}", NetworkChaos.Plural);
        chaosPermission = new(Access, time, Refresh);
        federations = new(config, api, time, gate, Refresh);
        databases = Watch(DatabasePath, "redisenterprisedatabases");
        activeActive = Watch(DatabasePath, "redisenterpriseactiveactivedatabases");
        rights = new(
            config, new(recs, "app.redislabs.com", "redisenterpriseclusters"), new(pods, "", "pods"),
            new(slices, "discovery.k8s.io", "endpointslices", Instead: endpoints), new(routes, "", "configmaps"));
        current = ClusterSnapshot.Unseen(config);

        TableWatch Watch(string group, string resource, string query = "") =>
            new(api, $"{group}/namespaces/{config.Namespace}/{resource}?includeObject=Object{query}", time, gate, Refresh);
    }

    /// <summary>
    /// Raised with every change worth showing; not for ages, or for fields of the rec that nobody reads. Handlers must be quick and must
    /// not throw.
    /// </summary>
    public event Action<ClusterSnapshot>? Changed;

    public string Name => config.Name;

    public ClusterConfig Config => config;

    /// <summary>What may be done to it.</summary>
    public ClusterCommands Commands { get; }

    /// <summary>What the application keeps in it.</summary>
    public ClusterMaps Maps { get; }

    public RedbCredentialsReader Accounts { get; }

    public ClusterAccess Access { get; }

    public ClusterUsers Users { get; }

    public ClusterLeases Leases { get; }

    public ClusterRecords Records { get; }

    public ClusterSnapshot Current => current;

    private TableWatch[] Watches => [recs, pods, slices, endpoints, routes, databases, activeActive, federated, chaos];

    private string RecQuery =>
        $"{RecPath}/{config.Namespace}/redisenterpriseclusters?includeObject=Object&fieldSelector=metadata.name%3D{config.Rec}";

    /// <summary>Watches until cancelled. An API server that was away is listed anew when it is back.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            using var round = CancellationTokenSource.CreateLinkedTokenSource(ct);
            var watches = Task.WhenAll(
                [.. Watches.Select(watch => watch.RunAsync(round.Token)), federations.RunAsync(round.Token),
                    chaosPermission.RunAsync(round.Token), keeps ? Records.RunAsync(round.Token) : Task.CompletedTask]);
            await ProbeUntilLostAsync(ct);
            await round.CancelAsync();
            await watches;
        }
    }

    /// <inheritdoc cref="FederationWatch.RefreshAsync"/>
    public Task RediscoverAsync(CancellationToken ct) => current.Connected ? federations.RefreshAsync(ct) : Task.CompletedTask;

    public void Dispose() => client.Dispose();

    /// <summary>Returns when the server answers again after it did not.</summary>
    private async Task ProbeUntilLostAsync(CancellationToken ct)
    {
        var lost = false;
        while (!ct.IsCancellationRequested)
        {
            var patience = current is { ObservedAt: null, Error: null } ? FirstLimit : ProbeLimit;
            string? error = null;
            KubernetesTable? probed = null;
            TimeSpan? busy = null;
            Exception? failure = null;
            try
            {
                // A slow credential plugin must not count as a slow API server.
                await client.Current.WaitForTokenAsync(ct);
                using var limit = new LinkedTimeout(patience, time, ct);
                probed = await api.ListAsync(RecQuery, limit.Token);
            }
            catch (ApiAnswerException e) when (e.Forbidden)
            {
                // It answers; what may not be seen is said by the watch.
            }
            catch (ApiAnswerException e) when (e.RetryAfter is not null)
            {
                busy = e.RetryAfter;
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                failure = e;
                error = e is OperationCanceledException
                    ? $"the API server did not respond within {patience.TotalSeconds:0} s" : PlainText.Of(e.Message);
            }
            if (ct.IsCancellationRequested)
            {
                return;
            }
            Observe(error, failure, probed, isBusy: busy is not null);
            if (error is null && lost)
            {
                return;
            }
            if (error is not null)
            {
                lost = true;
                client.Renew(failure is ApiAnswerException { Unauthorized: true });
            }
            var pause = lost ? RetryEvery : ProbeEvery;
            await Task.Delay(busy > pause ? busy.Value : pause, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <param name="isBusy">It answers, and says no more than that: what is known of it grows older.</param>
    private void Observe(string? error, Exception? failure, KubernetesTable? probed, bool isBusy)
    {
        if (error != current.Error)
        {
            Log.Link(logger, config.Name, error ?? "API server reachable", failure);
        }
        Update(before => error is null
            ? before with
            {
                Connected = true,
                Error = null,
                ObservedAt = isBusy ? before.ObservedAt : time.GetUtcNow(),
                RecTable = Aged(before, probed),
            }
            : before with { Connected = false, Error = error });
    }

    /// <summary>The probe's table is taken for its ages only: what changed is the watch's to tell.</summary>
    private TableSnapshot Aged(ClusterSnapshot before, KubernetesTable? probed) =>
        probed is not null && probed.Fingerprint == recs.Current.Fingerprint ? SnapshotBuilder.Table(probed) : before.RecTable;

    private void Refresh() => Update(before =>
    {
        shown = new()
        {
            Recs = recs.Current,
            Pods = pods.Current,
            Slices = slices.Current,
            Endpoints = endpoints.Current,
            Routes = routes.Current,
            Databases = databases.Current,
            ActiveActive = activeActive.Current,
            Federated = federated.Current.Rows.IsEmpty ? federations.Mirror : federated.Current,
            Imports = federations.Imports,
            Federations = federations.Found,
            Chaos = chaos.Current,
            MayCreateChaos = chaosPermission.MayCreate,
        };
        return SnapshotBuilder.Build(before, config, shown) with
        {
            Connected = true,
            Error = null,
            ObservedAt = time.GetUtcNow(),
            NotAllowed = rights.Missing,
            IsListed = Watches.All(watch => watch.IsListed) && federations.IsAnswered,
        };
    });

    private void Update(Func<ClusterSnapshot, ClusterSnapshot> change)
    {
        lock (gate)
        {
            var rec = current.Rec;
            var next = current = change(current);
            var print = $"{next.Connected}|{next.Error}|{next.IsListed}|{shown.Fingerprint}{string.Join(' ', next.NotAllowed)}";
            if (print == fingerprint && next.Rec == rec)
            {
                return;
            }
            fingerprint = print;
        }
        // Two watches may change it at once. Whoever comes second tells the newest too: nobody is left with what was before.
        lock (telling)
        {
            Changed?.Invoke(current);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "{Cluster}: {What}")]
        public static partial void Link(ILogger logger, string cluster, string what, Exception? error);
    }
}
