namespace DemoApp.Features.Drill;

/// <summary>A write that a cluster's API server accepted from a client.</summary>
/// <param name="Verb">create, update, delete or exec.</param>
/// <param name="Fields">The new value of each field that an update changed; null if the field was removed.</param>
/// <param name="Command">The words of an exec.</param>
internal sealed record ClusterWrite(
    DateTimeOffset At, string Cluster, string Verb, string Kind, string Namespace, string Name,
    IReadOnlyDictionary<string, string?> Fields, IReadOnlyList<string> Command)
{
    private const int MaxLength = 250;

    /// <summary><c>kubectl rollout restart</c> sets it on the pod template.</summary>
    private const string RestartAnnotation = "kubectl.kubernetes.io/restartedAt";

    /// <summary>The object as kubectl names it, such as redb/testdb.</summary>
    public string Target => Kind switch
    {
        "RedisEnterpriseCluster" => $"rec/{Name}",
        "RedisEnterpriseDatabase" => $"redb/{Name}",
        "RedisEnterpriseActiveActiveDatabase" => $"reaadb/{Name}",
        _ => $"{Kind.ToLowerInvariant()}/{Name}",
    };

    /// <summary>Leaves out the arguments of every program but rladmin, because they may contain a password.</summary>
    public string Describe()
    {
        var text = Verb switch
        {
            "create" => $"created {Target}",
            "delete" => $"deleted {Target}",
            "exec" => $"ran {string.Join(' ', Command is ["rladmin", ..] ? Command : Command.Take(1))} in {Target}",
            _ when Fields.Count == 1 && Fields.Keys.Single().Contains(RestartAnnotation, StringComparison.Ordinal) => $"restarted {Target}",
            _ => $"{string.Join(", ", Fields.Select(DescribeField))} on {Target}",
        };
        return text.Length > MaxLength ? $"changed {Target}" : text;
    }

    private static string DescribeField(KeyValuePair<string, string?> field) =>
        field.Value is null ? $"removed {field.Key}" : $"set {field.Key} to {field.Value}";
}
