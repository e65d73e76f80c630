using DemoApp.Kubernetes.Discovery;
using DemoApp.Platform.Settings;
using Microsoft.Extensions.Options;

namespace DemoApp.Composition;

/// <summary>Fills in the settings that <c>--context</c> and <c>--redis</c> leave open.</summary>
internal static class OwnClusters
{
    private static readonly string[] Switches = ["Discover", "PortForward", "Kubernetes", "ActiveActive"];
    private static readonly string[] KubernetesKeys = ["Context", "Kubeconfig", "Redb", "Discover", "PortForward"];

    /// <summary>Each probe on a new socket costs the API server a TLS handshake, and takes four round trips instead of two.</summary>
    private static readonly Dictionary<string, string> TunnelDefaults = new()
    {
        ["Testdb:Deadline"] = "2s",
        ["Testdb:HedgeAfter"] = "800ms",
        ["Testdb:ProbeLimit"] = "3s",
        ["Testdb:ProbeInterval"] = "500ms",
        ["Testdb:RetryInterval"] = "500ms",
    };

    /// <exception cref="OptionsValidationException">The settings contradict each other, or the discovery failed.</exception>
    public static void CompleteClusters(this IConfiguration configuration)
    {
        var entries = configuration.GetSection("Clusters").GetChildren().ToList();
        ThrowIfAny([.. entries.SelectMany(entry => FindErrors(entry, entries.Count))]);
        if (entries is [var only] && only.GetSwitch("Kubernetes") == false)
        {
            only["Name"] ??= "my-redis";
        }

        var discovered = entries.FindAll(entry => entry.GetSwitch("Discover") == true);
        // The host reads its configuration synchronously.
        ThrowIfAny(ClusterDiscovery.CompleteAsync(discovered, CancellationToken.None).GetAwaiter().GetResult());
        foreach (var entry in discovered.Where(entry => string.IsNullOrWhiteSpace(entry["Testdb"])))
        {
            entry["PortForward"] ??= "true";
        }

        if (entries.Exists(entry => entry.GetSwitch("PortForward") == true))
        {
            foreach (var (key, value) in TunnelDefaults)
            {
                configuration[key] ??= value;
            }
        }
    }

    private static IEnumerable<string> FindErrors(IConfigurationSection entry, int clusters)
    {
        foreach (var key in Switches.Where(key => !string.IsNullOrWhiteSpace(entry[key]) && entry.GetSwitch(key) is null))
        {
            yield return $"{entry.Path}:{key} is '{entry[key]}'. Use true or false.";
        }
        if (entry.GetSwitch("Kubernetes") != false)
        {
            yield break;
        }

        var flag = $"--redis ({entry.Path}:Kubernetes=false)";
        if (clusters > 1)
        {
            yield return $"{flag} runs on one server, but the settings name {clusters} clusters. Remove the others.";
        }
        foreach (var key in KubernetesKeys.Where(key => !string.IsNullOrWhiteSpace(entry[key])))
        {
            yield return $"{flag} runs without Kubernetes, but {entry.Path}:{key} is set. Remove that setting.";
        }
    }

    private static void ThrowIfAny(List<string> errors)
    {
        if (errors.Count > 0)
        {
            throw new OptionsValidationException(Options.DefaultName, typeof(OwnClusters), errors);
        }
    }
}
