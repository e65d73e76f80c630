using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Errors;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Publishes the emergency stop, or else the running lesson, as a notice for attendees, so that the shop does not depend on operations.
/// Open pages get it with the feed's heartbeat.
/// </summary>
internal sealed class NoticeFollower(OperationLog operations, RoomNotice notice) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        operations.StopChanged += Publish;
        operations.Changed += OnOperation;
        Publish();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        operations.StopChanged -= Publish;
        operations.Changed -= OnOperation;
        return Task.CompletedTask;
    }

    private void OnOperation(Operation operation) => Publish();

    private void Publish() => notice.Text = operations.Stop switch
    {
        null => operations.Current.Select(operation => operation.Lesson).Where(lesson => lesson is { FinishedAt: null })
            .Select(lesson => $"Lesson: {lesson!.Title}").FirstOrDefault(),
        { Reason: { Length: > 0 } reason } => $"The presenter stopped the demo: {reason}",
        _ => "The presenter stopped the demo.",
    };
}
