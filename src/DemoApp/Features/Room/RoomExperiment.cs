namespace DemoApp.Features.Room;

/// <summary>Says which slide of the experiment the room sees. Reading never waits, so a fail page can use it.</summary>
internal sealed class RoomExperiment
{
    private volatile string? talk;
    private volatile ShownExperiment? shown;

    /// <summary>Names the talk with slides that runs, or else the last one. Null if there is none.</summary>
    public string? Talk => talk;

    /// <summary>Null while no slide of the experiment is shown.</summary>
    public ShownExperiment? Shown => shown;

    public void Show(string? latestTalk, ShownExperiment? experiment) => (talk, shown) = (latestTalk, experiment);
}

/// <param name="Cluster">Only the phones of this cluster's shop take part.</param>
internal sealed record ShownExperiment(ExperimentSlide Slide, string Cluster);
