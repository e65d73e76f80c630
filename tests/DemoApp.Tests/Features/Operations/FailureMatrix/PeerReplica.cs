using System.Collections.Concurrent;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using Xunit;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>The second live replica of a cell, and the promises that it has to keep.</summary>
internal sealed class PeerReplica
{
    private readonly ConcurrentQueue<ApiCall> changes = [];
    private readonly TestLab lab;
    private readonly TestReplica peer;

    public PeerReplica(TestLab lab, TestReplica peer)
    {
        (this.lab, this.peer) = (lab, peer);
        peer.Intercept = (cluster, request, body, send) =>
        {
            if (ApiCall.From(cluster, request, body, Phase.Running) is { IsChange: true } change)
            {
                changes.Enqueue(change);
            }

            return send();
        };
    }

    /// <summary>The owner of an operation is slow but alive, so the peer neither takes the operation over nor repeats it.</summary>
    public async Task LeavesTheOperationToItsOwnerAsync(string[] running)
    {
        await lab.UntilAsync("the operation on the other replica", () => running.All(id => peer.Log.Find(id) is not null));

        await lab.AdvanceAsync(1.5 * TestLab.Lease);

        Assert.False(running.Any(peer.Get<OperationRegistry>().IsMine), "A replica has taken an operation from a live owner.");
        Assert.True(changes.IsEmpty, $"Sent by the other replica: {string.Join(", ", changes)}");
    }

    /// <summary>The owner is dead and cannot obey the stop, so the peer has to cancel what it takes over.</summary>
    public async Task CancelsWhatItTakesOverAsync(string[] orphans, OperationKind kind)
    {
        await lab.RemoveAsync(lab.Replica);
        await peer.Get<EmergencyStop>().SetAsync("presenter", null, TestContext.Current.CancellationToken);

        await lab.UntilAsync("the takeover", () => orphans.All(id => peer.Log.Find(id) is { IsActive: false }));

        Assert.All(orphans, id => Assert.Equal(OperationStatus.Cancelled, peer.Log.Find(id)!.Status));
        var sent = changes.Where(call => kind is not ScaleKind && call.Method != "DELETE").ToArray();
        Assert.True(sent.Length == 0, $"Sent after the stop, and not as a rollback: {string.Join(", ", sent.AsEnumerable())}");
    }

    public Task StopAsync() => lab.RemoveAsync(peer);
}
