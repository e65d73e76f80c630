using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations;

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

internal static class Lessons
{
    /// <returns>Null if the cluster shows neither.</returns>
    public static Lesson? Find(RecSnapshot? rec, IEnumerable<PodSnapshot> pods, TestdbStatus testdb) => (rec, testdb) switch
    {
        ({ IsUp: true, ClusterRecovery: false }, TestdbStatus.Silent) => Lesson.PodsBack,
        (not null, TestdbStatus.Refused or TestdbStatus.Silent) when !pods.Any(pod => pod is { IsNode: true, IsReady: true }) =>
            Lesson.NoPods,
        _ => null,
    };
}
