using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Errors;

namespace DemoApp.Composition;

/// <summary>
/// Publishes the emergency stop as a notice for attendees, so that the shop does not depend on operations. Open pages get it through the
/// feed.
/// </summary>
internal sealed class StopFollower(OperationLog operations, RoomNotice notice) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        operations.StopChanged += Publish;
        Publish();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        operations.StopChanged -= Publish;
        return Task.CompletedTask;
    }

    /// <summary>The text must match js/shop/notice.js.</summary>
    private void Publish() => notice.Text = operations.Stop switch
    {
        null => null,
        { Reason: { Length: > 0 } reason } => $"The presenter stopped the demo: {reason}",
        _ => "The presenter stopped the demo.",
    };
}
