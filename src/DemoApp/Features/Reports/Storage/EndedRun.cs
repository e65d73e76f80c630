using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Storage;

internal enum SaveState
{
    /// <summary>Other replicas have yet to send their shares, or to save the report.</summary>
    Waiting,

    /// <summary>The report is complete, and the store lacks it or has an older version.</summary>
    Unsaved,
    Saved,
}

internal enum SaveStep
{
    Wait,

    /// <summary>Take the report that another replica has saved.</summary>
    Adopt,

    /// <summary>Merge the shares, and save the result.</summary>
    Complete,

    /// <summary>Save a complete report, for the first time or after an error.</summary>
    Save,

    /// <summary>Save the report again if applications have reconnected since.</summary>
    Follow,
}

/// <summary>A run that has ended in this replica, on its way into the store. It is pure, and ReportWriter does its steps.</summary>
/// <param name="Report">While it waits, this has only what this replica has recorded.</param>
internal sealed record EndedRun(Report Report, RunShare Share, SaveState State = SaveState.Waiting)
{
    /// <inheritdoc cref="Runs.Run.OpenedAt"/>
    public DateTimeOffset OpenedAt { get; init; } = Report.BeganAt;

    /// <summary>When this version of the report was saved, by whichever replica.</summary>
    private DateTimeOffset SavedAt { get; init; }

    /// <param name="canAdopt">False if the store has not returned the report that another replica says it has saved.</param>
    public SaveStep ChooseStep(SharedRun shared, bool isStopping, bool canAdopt = true)
    {
        // A leader whose run lasted longer has the whole outage, so it saves its own report once.
        var hasMore = State == SaveState.Waiting && shared.IsLeader && shared.SavedByPeerAt < Report.EndedAt;
        if (canAdopt && shared.SavedByPeerAt > SavedAt && !hasMore)
        {
            return SaveStep.Adopt;
        }
        return State switch
        {
            SaveState.Waiting when shared.ShouldEnd || (isStopping && shared.IsLeader) => SaveStep.Complete,
            SaveState.Unsaved => SaveStep.Save,
            SaveState.Saved when shared.IsLeader => SaveStep.Follow,
            _ => SaveStep.Wait,
        };
    }

    public EndedRun WithUnsaved(Report report) => this with { Report = report, State = SaveState.Unsaved };

    public EndedRun WithAdopted(Report report, DateTimeOffset at) => this with { Report = report, State = SaveState.Saved, SavedAt = at };

    /// <summary>The share tells the others to adopt the report, unless a shutdown has cut the run short.</summary>
    public EndedRun AsSaved(DateTimeOffset at) =>
        WithAdopted(Report, at) with { Share = Share with { SavedAt = Report.Status == "ended" ? at : null } };
}
