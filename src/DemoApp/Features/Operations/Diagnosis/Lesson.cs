namespace DemoApp.Features.Operations.Diagnosis;

/// <summary>
/// The two states whose takeaways the story exists to show. A story waits for them, a replay stops at them, and captions name them.
/// They have nothing to do with the lessons that are played: this is their name in the API.
/// </summary>
internal enum Lesson
{
    /// <summary>No pod is ready, so there is no quorum and no database.</summary>
    NoPods,

    /// <summary>The operator has brought the pods back, but the database stays silent until a person repairs it.</summary>
    PodsBack,
}
