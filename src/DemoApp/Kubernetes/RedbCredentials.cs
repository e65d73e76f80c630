using System.Globalization;
using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>The port, password and TLS mode of a Redis Enterprise database.</summary>
/// <param name="Password">Empty if the database requires none; null if it was not read.</param>
/// <param name="RequiresTls">Whether clients must use TLS.</param>
internal sealed record RedbCredentials(int Port, string? Password, bool RequiresTls)
{
    /// <param name="redb">A RedisEnterpriseDatabase.</param>
    /// <returns>Null if the database has no port yet.</returns>
    public static RedbCredentials? Read(JsonElement redb, string? password) => PortOf(redb) is { } port
        ? new(port, password, KubernetesRow.Text(redb, "spec", "tlsMode") == "enabled")
        : null;

    /// <summary>Falls back to the status, because the spec has no port if the operator chose it.</summary>
    private static int? PortOf(JsonElement redb)
    {
        var port = KubernetesRow.Find(redb, "spec", "databaseServicePort") ?? KubernetesRow.Find(redb, "spec", "databasePort");
        if (port is null && KubernetesRow.Find(redb, "status", "internalEndpoints") is { ValueKind: JsonValueKind.Array } endpoints
            && endpoints.GetArrayLength() > 0)
        {
            port = KubernetesRow.Find(endpoints[0], "port");
        }
        return int.TryParse(port?.ToString(), CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}
