using System.Text.RegularExpressions;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Workshop;

/// <summary>Finds single commands in the handout's blocks, and aims them at a cluster.</summary>
internal static partial class HandoutCommands
{
    /// <summary>The cluster that the handout's commands reach without --context.</summary>
    private const string DefaultCluster = "demo-clustera";

    /// <summary>The blocks for Windows work in every shell.</summary>
    private static readonly string[] All = [.. Handout.Load(isForWindows: true).SelectMany(step => CommandStart().Split(step.Commands))];

    public static string Connect() => Find(" get rec,pods", DefaultCluster);

    public static string WriteKey(string cluster) => Find($" SET {HandoutKey.Name} ", cluster);

    public static string Break(string cluster) => Find("clusterRecovery", cluster);

    public static string Label(string cluster) => Find($" {HandoutObjects.LabelName}=", cluster);

    public static string Unlabel(string cluster) => Find($" {HandoutObjects.LabelName}-", cluster);

    public static string CreateService(string cluster) => Find("kind: Service", cluster);

    public static string Route(string cluster, string service) => Find($"{{service: {service}}}", cluster);

    public static string Recover(string cluster) => Find(" rladmin recover ", cluster);

    public static string DeleteJob(string cluster) => Find(" delete job ", cluster);

    public static string DeleteService(string cluster) => Find(" delete svc ", cluster);

    private static string Find(string part, string cluster)
    {
        var command = All.First(command => command.Contains(part, StringComparison.Ordinal));
        if (cluster == DefaultCluster)
        {
            return command;
        }
        return command.Replace(DefaultCluster, cluster, StringComparison.Ordinal)
            .Replace("kubectl ", $"kubectl --context {cluster} ", StringComparison.Ordinal);
    }

    /// <summary>The other lines belong to a manifest.</summary>
    [GeneratedRegex(@"\n(?=kubectl |echo )")]
    private static partial Regex CommandStart();
}
