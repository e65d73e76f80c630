namespace DemoApp.Features.Operations.Diagnosis;

/// <summary>
/// The two states that the story exists to show. A story waits for them, a replay stops at them, and captions name them.
/// </summary>
internal enum Lesson
{
    /// <summary>No pod is ready, so there is no quorum and no database.</summary>
    NoPods,

    /// <summary>The operator has brought the pods back, but the database stays silent until a person repairs it.</summary>
    PodsBack,
}
