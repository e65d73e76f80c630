using System.Text;
using System.Text.Json;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>Reads a database's connection details from its REDB and its Secret, on demand and without a watch.</summary>
internal sealed class RedbCredentialsReader(ApiCalls calls, ApiReader api)
{
    private readonly string space = calls.Config.Namespace;

    /// <param name="redb">Name of the RedisEnterpriseDatabase.</param>
    /// <param name="withPassword">False skips the Secret, so that no permission to read it is needed.</param>
    /// <exception cref="ApiAnswerException">The REDB is missing, access is forbidden, or the API server does not respond.</exception>
    public Task<RedbCredentials> ReadAsync(string redb, bool withPassword, CancellationToken ct) => calls.AskAsync(
        $"RedisEnterpriseDatabase {redb}",
        async limit =>
        {
            var found = await FindAsync(redb, limit);
            var secret = KubernetesRow.Text(found, "spec", "databaseSecretName") ?? $"redb-{redb}";
            return RedbCredentials.Read(found, withPassword ? await PasswordAsync(secret, limit) : null)
                ?? throw new ApiAnswerException($"the RedisEnterpriseDatabase {redb} of {calls.Config.Name} has no port yet");
        },
        ct);

    private async Task<JsonElement> FindAsync(string redb, CancellationToken ct)
    {
        try
        {
            var found = await api.ListAsync(
                $"{ClusterWatcher.DatabasePath}/namespaces/{space}/redisenterprisedatabases?includeObject=Object&fieldSelector=metadata.name%3D{redb}",
                ct);
            return found?.Rows.GetValueOrDefault(redb)?.Object
                ?? throw new ApiAnswerException($"there is no RedisEnterpriseDatabase {redb} in namespace {space} of {calls.Config.Name}");
        }
        catch (ApiAnswerException e) when (e.Forbidden)
        {
            throw NotAllowed(new("list", "app.redislabs.com", "redisenterprisedatabases"));
        }
    }

    /// <summary>Returns an empty string if the database has no password.</summary>
    private async Task<string> PasswordAsync(string name, CancellationToken ct)
    {
        V1Secret? secret = null;
        try
        {
            await ApiCalls.FoundAsync(
                async () => secret = await calls.Client.CoreV1.ReadNamespacedSecretAsync(name, space, cancellationToken: ct));
        }
        catch (k8s.Autorest.HttpOperationException e) when (e.Response.StatusCode == System.Net.HttpStatusCode.Forbidden)
        {
            throw NotAllowed(new("get", "", "secrets", name));
        }
        return secret?.Data?.TryGetValue("password", out var password) == true ? Encoding.UTF8.GetString(password) : "";
    }

    private ApiAnswerException NotAllowed(AccessNeed need) =>
        new(new AccessAnswer(need, calls.Config.Name, space, false, null).Sentence) { Forbidden = true };
}
