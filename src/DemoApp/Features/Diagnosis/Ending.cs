namespace DemoApp.Features.Diagnosis;

/// <summary>An outage that is over, whose takeaways and figures the screens show. It outlasts the lessons that follow it.</summary>
/// <param name="Cluster">The cluster that it was in.</param>
/// <param name="BeganAt">When its first sign was seen.</param>
/// <param name="EndedAt">When everything served again.</param>
/// <param name="Downtime">Whether the database stopped serving.</param>
/// <param name="Recovery">Whether it was a cluster recovery.</param>
internal sealed record Ending(string Cluster, DateTimeOffset BeganAt, DateTimeOffset EndedAt, bool Downtime, bool Recovery)
{
    /// <summary>An ending lasts for the audience's questions, but is gone at the next day's start.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    /// <summary>The sentences to remember. Only a cluster recovery has any.</summary>
    public ImmutableArray<string> Takeaways { get; init; } = [];

    /// <summary>The id of the story that it closes. The stage then shows its closing screen. Null outside a story.</summary>
    public string? Story { get; init; }

    /// <summary>The id of its report. Null while its run goes on, so that the latest report is its own.</summary>
    public string? Report { get; init; }

    /// <summary>Returns whether the screens still close with what ended at that time: an outage, a story or a lesson.</summary>
    public static bool Holds(
        DateTimeOffset since, IEnumerable<ClusterDiagnosis> clusters, IEnumerable<Intervention> interventions, DateTimeOffset now)
    {
        if (now - since > Lifetime)
        {
            return false;
        }
        if (interventions.Any(later => later.Intent is Intent.Reset or Intent.Present && later.StartedAt >= since))
        {
            return false;
        }

        var laterIncidents = clusters.Select(cluster => cluster.Incident).OfType<ClusterIncident>()
            .Where(incident => incident.EndedAt is null || incident.EndedAt > since);
        return !laterIncidents.Any(incident => incident.IsFailure(now));
    }
}
