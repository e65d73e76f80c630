using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s.Authentication;
using k8s.KubeConfigModels;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>
/// Runs the <c>exec</c> plugin of a kubeconfig for a token, and again before that ends. A plugin that fails is a cluster that cannot be
/// reached until it works again; what it says on standard error is told only then.
/// </summary>
/// <param name="from">The plugin, as the kubeconfig names it.</param>
/// <param name="folder">Of the kubeconfig.</param>
/// <param name="cluster">What the plugin is told of the cluster; null: it did not ask.</param>
/// <param name="clock">Null: the machine's.</param>
internal sealed class CredentialPlugin(
    KubeconfigPlugin from, string folder, KubeconfigCluster? cluster = null, TimeProvider? clock = null) : ITokenProvider, IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>A token without an end may be taken back at any time.</summary>
    private static readonly TimeSpan BelievedWithoutEnd = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan BeforeItsEnd = TimeSpan.FromSeconds(30);

    /// <summary>A server that knows nobody may not want this one: a younger token is believed nevertheless.</summary>
    private static readonly TimeSpan BelievedAgainstTheServer = TimeSpan.FromSeconds(30);

    private readonly ExternalExecution plugin = from.Execution;
    private readonly TimeProvider time = clock ?? TimeProvider.System;
    private readonly SemaphoreSlim one = new(1);
    private (string Token, DateTimeOffset Until)? known;
    private DateTimeOffset since;

    /// <exception cref="HttpRequestException">The plugin cannot be started, takes too long, fails, or gives no token.</exception>
    public async Task<AuthenticationHeaderValue> GetAuthenticationHeaderAsync(CancellationToken cancellationToken)
    {
        await one.WaitAsync(cancellationToken);
        try
        {
            if (known is not { } last || time.GetUtcNow() >= last.Until)
            {
                known = last = Token(await RunAsync(cancellationToken));
                since = time.GetUtcNow();
            }
            return new("Bearer", last.Token);
        }
        finally
        {
            one.Release();
        }
    }

    /// <summary>The server no longer takes the token: the plugin is asked anew, whatever end it had named.</summary>
    public void Forget()
    {
        if (time.GetUtcNow() - since > BelievedAgainstTheServer)
        {
            known = null;
        }
    }

    public void Dispose() => one.Dispose();

    private async Task<string> RunAsync(CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(Limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        using var process = Start();
        try
        {
            process.StandardInput.Close();
            var output = process.StandardOutput.ReadToEndAsync(either.Token);
            var error = process.StandardError.ReadToEndAsync(either.Token);
            await process.WaitForExitAsync(either.Token);
            return process.ExitCode == 0 ? await output
                : throw Failed($"exited with code {process.ExitCode}: {(await error).Trim().ReplaceLineEndings(" ")}");
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw Failed($"did not answer within {Limit.TotalSeconds:0} s");
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }

    private Process Start()
    {
        // As kubectl: a path is meant from the kubeconfig's folder, a mere name from PATH.
        var command = plugin.Command.Contains('/', StringComparison.Ordinal) ? Path.Combine(folder, plugin.Command) : plugin.Command;
        var how = new ProcessStartInfo(command, plugin.Arguments ?? [])
        {
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
        };
        how.Environment["KUBERNETES_EXEC_INFO"] = Info().ToJsonString();
        foreach (var variable in plugin.EnvironmentVariables ?? [])
        {
            how.Environment[variable["name"]] = variable["value"];
        }
        try
        {
            return Process.Start(how)!;
        }
        catch (Win32Exception e)
        {
            throw Failed($"cannot be started: {e.Message}{(from.InstallHint is { Length: > 0 } hint ? $". {hint.ReplaceLineEndings(" ")}" : "")}");
        }
    }

    private JsonObject Info()
    {
        var spec = new JsonObject { ["interactive"] = false };
        if (cluster is not null)
        {
            spec["cluster"] = new JsonObject
            {
                ["server"] = cluster.Server, ["tls-server-name"] = cluster.TlsServerName, ["proxy-url"] = cluster.ProxyUrl,
                ["insecure-skip-tls-verify"] = cluster.SkipTlsVerify, ["certificate-authority-data"] = Authority(cluster),
                ["config"] = cluster.PluginConfig?.DeepClone(),
            };
        }
        return new() { ["apiVersion"] = plugin.ApiVersion, ["kind"] = "ExecCredential", ["spec"] = spec };
    }

    /// <summary>The plugin may run in another folder: it gets the authority itself, not the name of a file.</summary>
    private static string? Authority(KubeconfigCluster cluster) =>
        cluster.AuthorityData ?? (cluster.AuthorityFile is { } file ? Convert.ToBase64String(File.ReadAllBytes(file)) : null);

    private (string, DateTimeOffset) Token(string answer)
    {
        try
        {
            using var json = JsonDocument.Parse(answer);
            var token = KubernetesRow.Text(json.RootElement, "status", "token");
            var end = KubernetesRow.Text(json.RootElement, "status", "expirationTimestamp");
            return token is not { Length: > 0 } ? throw Failed("returned no status.token")
                : (token, end is null ? time.GetUtcNow() + BelievedWithoutEnd
                    : DateTimeOffset.Parse(end, CultureInfo.InvariantCulture) - BeforeItsEnd);
        }
        catch (Exception e) when (e is JsonException or FormatException)
        {
            throw Failed($"returned no valid ExecCredential: {e.Message}");
        }
    }

    private HttpRequestException Failed(string how) => new($"the credential plugin {plugin.Command} {how}");
}
