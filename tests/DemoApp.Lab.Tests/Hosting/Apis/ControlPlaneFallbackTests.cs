using DemoApp.Lab.Hosting.Apis;
using k8s;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting.Apis;

public sealed class ControlPlaneFallbackTests
{
    /// <summary>An API server and a controller manager alone, as tests of operators run them: nobody else would place a pod.</summary>
    [Fact]
    public async Task Scheduler_MissingBesideAControllerManager_IsStoodInFor()
    {
        var ct = TestContext.Current.CancellationToken;
        await using var cluster = await GivenCluster.StartAsync("kind-a");
        await cluster.HoldLeaseAsync("kube-controller-manager");
        await cluster.Client.CoreV1.CreateNamespacedConfigMapAsync(new() { Metadata = new() { Name = "kube-root-ca.crt" } }, "kube-system", cancellationToken: ct);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var began = new TaskCompletionSource();
        var standIn = new ControlPlaneFallback(cluster.Client, "kube-scheduler", TimeProvider.System, NullLoggerFactory.Instance).RunAsync(
            _ =>
            {
                began.SetResult();
                return Task.CompletedTask;
            },
            end.Token);

        await began.Task.WaitAsync(Until.Timeout, ct);
        await end.CancelAsync();
        await standIn;
    }
}
