namespace DemoApp.Platform.Targets;

/// <summary>What only the lab can say about its clusters. Real clusters have no such service.</summary>
/// <param name="Ready">Completes when the controllers of every cluster have started.</param>
/// <param name="IsStarting">Returns whether the lab has yet to bring that cluster up.</param>
/// <param name="IsDatabaseRecovering">Returns whether rladmin runs. That is not an operation, and no status shows it.</param>
internal sealed record LabStatus(Task Ready, Func<string, bool> IsStarting, Func<bool> IsDatabaseRecovering);
