using System.Globalization;
using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>How to connect to a database of Redis Enterprise.</summary>
/// <param name="Password">Empty: the database asks for none. Null: it was not read.</param>
/// <param name="RequiresTls">Clients have to use TLS.</param>
internal sealed record RedbCredentials(int Port, string? Password, bool RequiresTls)
{
    /// <param name="redb">A RedisEnterpriseDatabase.</param>
    /// <returns>Null: it has no port yet.</returns>
    public static RedbCredentials? Read(JsonElement redb, string? password) => PortOf(redb) is { } port
        ? new(port, password, KubernetesRow.Text(redb, "spec", "tlsMode") == "enabled")
        : null;

    /// <summary>The port of its service. The spec names none where the operator has chosen it.</summary>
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
