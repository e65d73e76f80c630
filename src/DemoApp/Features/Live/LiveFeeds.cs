using System.Security.Claims;
using DemoApp.Features.Operations;

namespace DemoApp.Features.Live;

/// <summary>The one feed; and while the story is hidden, another one without operations for those who are to find out.</summary>
internal sealed class LiveFeeds(LiveFeed whole, HiddenStory story, ClusterViews views, OperationLog operations, TimeProvider time, LiveMode mode)
{
    /// <summary>Null: everyone follows the whole feed.</summary>
    public LiveFeed? WithoutCause { get; } = story.IsOn ? New(views, operations, time, mode, story) : null;

    public LiveFeed For(ClaimsPrincipal? caller) => story.IsFrom(caller) ? WithoutCause! : whole;

    /// <param name="hidden">Null: everything is told.</param>
    public static LiveFeed New(ClusterViews views, OperationLog operations, TimeProvider time, LiveMode mode, HiddenStory? hidden)
    {
        var json = hidden?.JsonFor(null) ?? LiveMessage.Options;
        return new((epoch, sequence) => LiveMessage.Of(epoch, sequence, new SnapshotMessage(
            "snapshot", epoch, sequence, time.GetUtcNow(), mode.Name, views.Current,
            hidden is null ? [.. operations.Current.Take(LiveEndpoints.OperationsShown)] : [], operations.Stop), json), json);
    }
}

/// <param name="Name">lab or real: shown, nothing depends on it.</param>
internal sealed record LiveMode(string Name);
