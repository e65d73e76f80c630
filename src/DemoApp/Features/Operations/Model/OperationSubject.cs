using System.Text.Json.Serialization;

namespace DemoApp.Features.Operations.Model;

/// <summary>
/// What an operation changes. Two operations on the same subject of a cluster do not run at once, and the later one supersedes the earlier.
/// </summary>
[JsonConverter(typeof(JsonStringEnumConverter<OperationSubject>))]
internal enum OperationSubject
{
    /// <summary>The operation changes a cluster's pods or database.</summary>
    Database,

    /// <summary>The operation changes how a shop reaches a database.</summary>
    Route,

    /// <summary>Network faults can start and end while the database is being broken or repaired.</summary>
    Network,

    /// <summary>The operation cancels all others first.</summary>
    Everything,

    /// <summary>The operation changes nothing itself, but starts others. Only one runs at a time.</summary>
    Story,

    /// <summary>Other operations may run beside a drill, because any fix counts. A story or a second drill may not.</summary>
    Drill,

    /// <summary>The operation starts others, and measures their effect. Beside it, only operations that heal may start.</summary>
    Lesson,
}
