using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Shop;
using DemoApp.Kubernetes;
using DemoApp.Lab.Hosting;

namespace DemoApp.Composition;

/// <summary>Connects the reset to the lab's objects, the drill's restore and the shop's keys.</summary>
internal sealed class ResettableLab : IResettableLab, IDisposable
{
    private readonly LabControl control;
    private readonly DrillRestore drill;
    private readonly KeyRepair keys;

    /// <summary>It is replaced at each write, and never disposed, because a reset may still hold its token. It has no timer.</summary>
    private CancellationTokenSource nextWrite = new();

    public ResettableLab(LabControl control, DrillRestore drill, KeyRepair keys)
    {
        (this.control, this.drill, this.keys) = (control, drill, keys);
        control.Written += OnWritten;
    }

    public bool IsStarted => control.HasFirstState;

    public CancellationToken NextOutsideWrite => Volatile.Read(ref nextWrite).Token;

    public ImmutableArray<string> FullClusters => [.. control.FullClusters];

    public DrillRemains Drill => drill.FindRemains();

    public ImmutableArray<LabChange> Compare() => [.. control.CompareWithFirstState().Select(ToChange)];

    public async Task<LabPass> RestoreAsync(bool keepsOutage, bool freesMemory, CancellationToken ct)
    {
        var pass = await control.RestoreFirstStateAsync(keepsOutage, freesMemory, ct);
        return new([.. pass.Changes.Select(ToChange)], pass.Pending, pass.Unready);
    }

    public async Task<string[]> FindBrokenKeysAsync(string cluster, CancellationToken ct) => await keys.FindBrokenAsync(cluster, ct) ?? [];

    public async Task<string[]> DeleteBrokenKeysAsync(string cluster, CancellationToken ct) =>
        await keys.DeleteBrokenAsync(cluster, ct) ?? [];

    public async Task<MemoryFiller> FindFillerAsync(string cluster, CancellationToken ct) =>
        await keys.IsShopDataSmallerAsync(cluster, control.GetUsedMemory(cluster) / 2, ct) switch
        {
            true => MemoryFiller.OtherKeys,
            false => MemoryFiller.ShopData,
            null => MemoryFiller.Unknown,
        };

    public Task<long?> DeleteOtherKeysAsync(string cluster, CancellationToken ct) => keys.DeleteOthersAsync(cluster, ct);

    public void Dispose()
    {
        control.Written -= OnWritten;
        nextWrite.Dispose();
    }

    private static LabChange ToChange(ObjectChange change)
    {
        var action = change.Action switch
        {
            ObjectAction.Create => LabAction.Create,
            ObjectAction.Update => LabAction.Update,
            ObjectAction.Delete => LabAction.Delete,
            _ => LabAction.Keep,
        };
        return new(change.Cluster, action, change.Resource, change.Name, change.Description, change.Detail, change.IsPartOfOutage)
        {
            FillsMemory = change.FillsMemory,
        };
    }

    /// <summary>Commands and plain data outdate no step, so a script that keeps writing them does not hold a reset up.</summary>
    private void OnWritten(ClientWrite write)
    {
        var isPlainData = write.Kind is "ConfigMap" or "Secret" && write.Name != ClusterConfig.RouteMap;
        if (write.UserAgent != ApiConnection.UserAgent && write.Verb != "exec" && !isPlainData)
        {
            _ = Interlocked.Exchange(ref nextWrite, new()).CancelAsync();
        }
    }
}
