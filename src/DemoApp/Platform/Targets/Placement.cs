namespace DemoApp.Platform.Targets;

internal enum PlacementKind
{
    Machine,
    Container,
    Pod,
}

/// <summary>Where DemoApp itself runs. That decides what it can tell a user to type.</summary>
/// <param name="Namespace">The pod's namespace, which the manifests pass in POD_NAMESPACE. Null if it is unknown.</param>
internal sealed record Placement(PlacementKind Kind, string? Namespace = null)
{
    public static Placement Current { get; } = Detect(Environment.GetEnvironmentVariable);

    /// <summary>Returns a kubectl line for the cluster that hosts the pod.</summary>
    public string KubectlLine(params IEnumerable<string> words) => ShellCommand.Of(["kubectl", "-n", Namespace ?? "NAMESPACE", .. words]);

    public static Placement Detect(Func<string, string?> getVariable)
    {
        if (getVariable("KUBERNETES_SERVICE_HOST") is not null)
        {
            return new(PlacementKind.Pod, getVariable("POD_NAMESPACE"));
        }
        var isContainer = getVariable("DOTNET_RUNNING_IN_CONTAINER") is not null;
        return new(isContainer ? PlacementKind.Container : PlacementKind.Machine);
    }
}
