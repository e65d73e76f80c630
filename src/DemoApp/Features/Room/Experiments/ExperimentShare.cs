namespace DemoApp.Features.Room.Experiments;

/// <summary>The results that a replica knows of the shown slide, as it tells the others.</summary>
/// <param name="Replied">By the attendee's key, the request's end in Unix milliseconds and its wait in microseconds.</param>
/// <param name="Failed">The same for those whose last request failed.</param>
internal sealed record ExperimentShare(
    string Talk, string Slide, IReadOnlyDictionary<string, long[]> Replied, IReadOnlyDictionary<string, long[]> Failed)
{
    /// <summary>A change of these is published at once. New waits alone go out with the next heartbeat.</summary>
    internal (string Slide, int Replied, int Failed) Counts => (Slide, Replied.Count, Failed.Count);
}
