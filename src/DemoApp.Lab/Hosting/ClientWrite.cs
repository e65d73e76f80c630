namespace DemoApp.Lab.Hosting;

/// <summary>A change that a client made through a cluster's API server. What controllers did in response is not included.</summary>
/// <param name="Verb">create, update, delete or exec.</param>
/// <param name="Namespace">Empty for an object that is in no namespace.</param>
public sealed record ClientWrite(DateTimeOffset At, string Cluster, string Verb, string Kind, string Namespace, string Name)
{
    /// <summary>The new value of each field that an update changed, by its dotted path; null if the field was removed.</summary>
    public IReadOnlyDictionary<string, string?> Fields { get; init; } = new Dictionary<string, string?>();

    /// <summary>The words of an exec.</summary>
    public IReadOnlyList<string> Command { get; init; } = [];

    /// <summary>The request's User-Agent; empty if it had none.</summary>
    public string UserAgent { get; init; } = "";
}
