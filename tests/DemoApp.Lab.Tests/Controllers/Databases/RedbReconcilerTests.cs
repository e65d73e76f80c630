using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.Controllers.Watching;
using k8s;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Lab.Tests.Controllers.Databases;

public sealed class RedbReconcilerTests
{
    private const long Default = 256 << 20;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    [CiTier]
    public async Task MemorySize_Edited_IsWhatTheDatabaseMayHold()
    {
        await using var cluster = await RunningControllers.StartAsync();
        cluster.Nodes.Memory = Default;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var informers = new Informers(cluster.Client, "redis", TimeProvider.System, NullLoggerFactory.Instance);
        var watching = informers.RunAsync(stop.Token);
        var context = Contexts.Of(cluster.Client, TimeProvider.System) with { Namespace = "redis" };
        using var events = context.Events;
        var (resources, said) = (new RedbReconciler(context, informers, cluster.Nodes), new List<string>());

        await KeepAsync(() => informers.Databases.Find("testdb")?.Status is not null);
        Assert.Matches(
            """
            NAME\s+VERSION\s+PORT\s+CLUSTER\s+SHARDS\s+STATUS\s+SPEC STATUS\s+AGE
            testdb\s+7.4\s+11069\s+demo-clustera\s+1\s+active\s+Valid\s
            """.ReplaceLineEndings("\n"),
            await cluster.KubectlAsync("get redb"));

        await SetAsync("64MB");
        await KeepAsync(() => cluster.Nodes.Memory == 64 << 20);
        await SetAsync("much");
        await KeepAsync(() => said.Count > 0);
        Assert.Equal(["spec.memorySize is \"much\". Use a size from 1MB to 1GB, such as 256MB. The limit stays 64MB."], said);
        Assert.Equal("Invalid", await cluster.KubectlAsync("get redb testdb -o jsonpath={.status.specStatus}"));
        await SetAsync(null);
        await KeepAsync(() => cluster.Nodes.Memory == Default);

        await stop.CancelAsync();
        await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Task KeepAsync(Func<bool> until) => Until.TrueAsync("the reconciler's effect", async () =>
        {
            if (!until() && informers.Recs.Find("demo-clustera") is { } rec)
            {
                await resources.ReconcileAsync(rec, DatabasePhase.Active, Say, Ct);
            }

            return until();
        });

        Task Say(string what)
        {
            said.Add(what);
            return Task.CompletedTask;
        }

        Task SetAsync(string? size) => cluster.Client.CustomObjects.PatchNamespacedCustomObjectAsync(
            Patches.Merge(new { spec = new Dictionary<string, string?> { ["memorySize"] = size } }),
            LabNames.RecGroup, DatabaseResource.Version, "redis", DatabaseResource.Plural, "testdb", cancellationToken: Ct);
    }

    [Theory]
    [InlineData("1MB", 1L << 20)]
    [InlineData("0.5GB", 1L << 29)]
    [InlineData("1gb", 1L << 30)]
    [InlineData("2048KB", 2L << 20)]
    [InlineData("512Mi", 1L << 29)]
    [InlineData("512MiB", 1L << 29)]
    [InlineData("1G", 1L << 30)]
    [InlineData("1.2.3MB", null)]
    [InlineData("1025MB", null)]
    [InlineData("0.5MB", null)]
    [InlineData("-1GB", null)]
    [InlineData("256", null)]
    [InlineData("MB", null)]
    [InlineData("99999999999999999999999999GB", null)]
    [InlineData("", null)]
    public void Size_Written_IsReadOrNone(string text, long? bytes) => Assert.Equal(bytes, MemorySize.Parse(text));

    [Fact]
    public void Size_AboveTheMaximum_IsTheMaximum() => Assert.Equal(1L << 30, MemorySize.ParseUpToMax("2GB"));

    [Theory]
    [InlineData(256L << 20, "256MB")]
    [InlineData(3L << 29, "1.5GB")]
    [InlineData(1536, "1.5KB")]
    [InlineData(0, "0KB")]
    public void Size_Shown_IsShort(long bytes, string text) => Assert.Equal(text, MemorySize.Format(bytes));
}
