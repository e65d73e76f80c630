using DemoApp.Features.Operations;
using DemoApp.Platform.Errors;

namespace DemoApp.Composition;

/// <summary>Tells the attendees of the emergency stop. Their pages know nothing of operations; an open one hears of it by the feed.</summary>
internal sealed class StopFollower(OperationLog operations, RoomNotice notice) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        operations.StopChanged += Tell;
        Tell();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        operations.StopChanged -= Tell;
        return Task.CompletedTask;
    }

    /// <summary>In the words of js/shop/notice.js.</summary>
    private void Tell() => notice.Text = operations.Stop switch
    {
        null => null,
        { Reason: { Length: > 0 } reason } => $"The presenter stopped the demo: {reason}",
        _ => "The presenter stopped the demo.",
    };
}
