using System.Net;
using DemoApp.Lab.Controllers;
using k8s;
using k8s.Autorest;
using k8s.Models;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting.Apis;

/// <summary>
/// Does the work of a control plane component while its Lease in kube-system shows that it is not running. It never takes the Lease, so the
/// component can return at any time.
/// </summary>
internal sealed partial class ControlPlaneFallback(IKubernetes client, string component, TimeProvider time, ILoggerFactory loggers)
{
    private const string SystemNamespace = "kube-system";
    private const string ControllerManager = "kube-controller-manager";

    /// <summary>A controller manager creates this ConfigMap in every namespace, even if it runs without leader election.</summary>
    private const string RootCaConfigMap = "kube-root-ca.crt";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private readonly ILogger logger = loggers.CreateLogger<ControlPlaneFallback>();
    private LeaseSighting? sighting;

    /// <summary>Runs until cancelled. It starts the work when the component goes away and cancels it when the component returns.</summary>
    public async Task RunAsync(Func<CancellationToken, Task> work, CancellationToken ct)
    {
        CancellationTokenSource? stopWork = null;
        var working = Task.CompletedTask;
        while (!ct.IsCancellationRequested)
        {
            switch (await PollAsync(ct))
            {
                case Presence.Away when stopWork is null:
                    Log.TakingOver(logger, component);
                    stopWork = CancellationTokenSource.CreateLinkedTokenSource(ct);
                    working = work(stopWork.Token);
                    break;
                case Presence.There when stopWork is not null:
                    Log.HandingBack(logger, component);
                    await stopWork.CancelAsync();
                    await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    stopWork.Dispose();
                    stopWork = null;
                    break;
            }

            await Task.Delay(PollInterval, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopWork?.Dispose();
    }

    /// <summary>Returns Unclear if the server does not answer, so that nothing changes.</summary>
    private async Task<Presence> PollAsync(CancellationToken ct)
    {
        try
        {
            // If the controller manager has a Lease, a scheduler would have one too. The ConfigMap counts only where neither has.
            return await ReadLeaseAsync(component, ct) is { } lease ? Observe(lease)
                : await ReadLeaseAsync(ControllerManager, ct) is null && await HasRootCaAsync(ct) ? Presence.There : Presence.Away;
        }
        catch (Exception e) when (e is HttpRequestException or HttpOperationException or IOException or OperationCanceledException)
        {
            return Presence.Unclear;
        }
    }

    private Presence Observe(V1LeaseSpec lease)
    {
        var now = time.GetUtcNow();
        sighting = sighting?.Next(lease, now) ?? LeaseSighting.First(lease, now);
        return sighting.Presence;
    }

    private async Task<V1LeaseSpec?> ReadLeaseAsync(string name, CancellationToken ct)
    {
        try
        {
            return (await client.CoordinationV1.ReadNamespacedLeaseAsync(name, SystemNamespace, cancellationToken: ct)).Spec;
        }
        catch (HttpOperationException e) when (e.Is(HttpStatusCode.NotFound))
        {
            return null;
        }
    }

    private async Task<bool> HasRootCaAsync(CancellationToken ct)
    {
        try
        {
            await client.CoreV1.ReadNamespacedConfigMapAsync(RootCaConfigMap, SystemNamespace, cancellationToken: ct);
            return true;
        }
        catch (HttpOperationException e) when (e.Is(HttpStatusCode.NotFound))
        {
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Lab: no {Program} is running here; the lab does its work")]
        public static partial void TakingOver(ILogger logger, string program);

        [LoggerMessage(Level = LogLevel.Information, Message = "Lab: {Program} is running; the lab leaves its work to it")]
        public static partial void HandingBack(ILogger logger, string program);
    }
}
