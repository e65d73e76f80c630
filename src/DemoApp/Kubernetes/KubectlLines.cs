using System.Text.RegularExpressions;
using DemoApp.Platform.Targets;

namespace DemoApp.Kubernetes;

/// <summary>
/// Writes the kubectl lines that users copy into Bash, zsh or PowerShell. No argument may contain a double quote, because Windows
/// PowerShell 5.1 removes it. So a patch is YAML, and a manifest goes through a pipe.
/// </summary>
internal static partial class KubectlLines
{
    public static string Line(this ClusterSnapshot cluster, params IEnumerable<string> words) =>
        $"{cluster.Kubectl} {ShellCommand.Of(words)}";

    /// <param name="yaml">It must not begin with a brace, because kubectl would take it for JSON.</param>
    public static string PatchLine(this ClusterSnapshot cluster, string kind, string name, string yaml, string type = "merge") =>
        cluster.Line("patch", kind, name, "--type", type, "--patch", yaml);

    /// <summary>Returns the break's line. It is the one exception: outside Windows, it has the JSON that the workshop shows.</summary>
    public static string RecoveryLine(this ClusterSnapshot cluster, bool isWindows) => cluster.PatchLine(
        "rec", cluster.Rec?.Name ?? cluster.Name, isWindows ? "spec: {clusterRecovery: true}" : """{"spec":{"clusterRecovery":true}}""");

    public static string LabelLine(this ClusterSnapshot cluster) =>
        cluster.Line("label", "rec", cluster.Rec?.Name ?? cluster.RecName, $"{RecSnapshot.DisposableLabel}=true");

    /// <summary>Returns a line that carries the object itself, because a manifest's file exists only in a checkout.</summary>
    /// <param name="json">The echo of zsh keeps an escaped quote, but changes other escapes, such as a line break's.</param>
    public static string ApplyLine(this ClusterSnapshot cluster, string json) =>
        $"{ShellCommand.Of("echo", json.Replace(@"\u0022", @"\""", StringComparison.Ordinal))} | {cluster.Line("apply", "-f", "-")}";

    /// <summary>
    /// Replaces the context of each kubectl line in a text, which may also be JSON or HTML. A line with the placeholder fails, whereas one
    /// without a context would act on the reader's current cluster.
    /// </summary>
    /// <param name="clusterNames">A context that is called as one of the clusters is public anyway, and stays.</param>
    public static string MaskContexts(string text, IReadOnlyCollection<string> clusterNames) =>
        Context().Replace(text, context => clusterNames.Contains(context.Value) ? context.Value : "CONTEXT");

    /// <summary>Returns the commands of a line without their context and namespace, for reading and not for copying.</summary>
    public static string[] SplitWithoutTarget(string line) => Target().Replace(line, "kubectl ").Split("; ");

    /// <summary>Matches <see cref="ClusterConfig.Kubectl"/>, also that of another replica, which may have another context.</summary>
    [GeneratedRegex(@"kubectl (--context .+? )?-n \S+ ")]
    private static partial Regex Target();

    /// <summary>
    /// Matches the context in <see cref="ClusterConfig.Kubectl"/>. It stops at the end of a line, of a JSON string and of an HTML element,
    /// so that a user's text cannot make it swallow what follows.
    /// </summary>
    [GeneratedRegex("""(?<=kubectl --context )(?:(?!\\u0022)[^"<\n])+?(?= -n )""")]
    private static partial Regex Context();
}
