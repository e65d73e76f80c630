namespace DemoApp.Redis.Connections;

/// <summary>What Kubernetes says of a database, where its address leaves it to Kubernetes.</summary>
/// <param name="Port">For an address without one.</param>
/// <param name="Password">For an address and files without one.</param>
/// <param name="UsesTls">The database accepts nothing else.</param>
internal sealed record RedbConnectionInfo(int? Port, string? Password, bool UsesTls)
{
    /// <summary>Nothing is left to Kubernetes.</summary>
    public static RedbConnectionInfo Nothing { get; } = new(null, null, false);
}
