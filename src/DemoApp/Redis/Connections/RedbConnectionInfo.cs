namespace DemoApp.Redis.Connections;

/// <summary>The connection details that Kubernetes supplies for a database.</summary>
/// <param name="Port">Applies if the address has no port.</param>
/// <param name="Password">Applies if neither the address nor a file has a password.</param>
/// <param name="UsesTls">Whether the database requires TLS.</param>
internal sealed record RedbConnectionInfo(int? Port, string? Password, bool UsesTls)
{
    /// <summary>The value for a database that takes no details from Kubernetes.</summary>
    public static RedbConnectionInfo Nothing { get; } = new(null, null, false);
}
