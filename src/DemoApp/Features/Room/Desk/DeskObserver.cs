using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;

namespace DemoApp.Features.Room.Desk;

/// <summary>Brings the desk up to date for a presenter's call, and words it.</summary>
internal sealed class DeskObserver(DeskService desk, ExperimentFollower follower, ExperimentObserver experiments, ObservedStates states)
{
    /// <summary>The console asks right after the feed has changed, so the response must not be older than the feed.</summary>
    public void Refresh()
    {
        desk.Attend();
        follower.Follow();
    }

    public DeskView Describe()
    {
        var view = desk.State is { Round: var round } state
            ? DeskView.From(state, slide => experiments.Describe(new(slide, round.Cluster), round.FindSample))
            : new();
        return view with { HasWaits = desk.Kept is { Sent.IsEmpty: false } kept && !IsBeforeTheEnding(kept) };
    }

    /// <summary>A failure without experiments leaves the earlier round in place, and its ending must not offer those waits.</summary>
    private bool IsBeforeTheEnding(DeskRound round) => states.Current.FindOutage().Ending?.BeganAt > round.BeganAt;
}
