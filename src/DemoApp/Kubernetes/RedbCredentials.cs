using DemoApp.Kubernetes.Resources;

namespace DemoApp.Kubernetes;

/// <summary>The port, password and TLS mode of a Redis Enterprise database.</summary>
/// <param name="Password">Empty if the database requires none; null if it was not read.</param>
/// <param name="RequiresTls">Whether clients must use TLS.</param>
internal sealed record RedbCredentials(int Port, string? Password, bool RequiresTls)
{
    /// <summary>Returns the port that a REDB or REAADB names for its Service, or null if it names none.</summary>
    /// <remarks>The spec has no port if the operator chose it. Only a REDB's status shows it then.</remarks>
    public static int? FindPort(DatabaseResource database, RecResource? rec = null)
    {
        if (rec?.Spec?.ServicesRiggerSpec?.DatabaseServicePortPolicy == "RedisDefaultPort")
        {
            return database.Settings.DatabaseServicePort ?? 6379;
        }
        return database.Settings.DatabaseServicePort ?? database.Settings.DatabasePort
            ?? database.Status?.InternalEndpoints?.FirstOrDefault()?.Port;
    }

    /// <summary>Leaves out the password.</summary>
    public override string ToString() => $"port {Port}, TLS {RequiresTls}";
}
