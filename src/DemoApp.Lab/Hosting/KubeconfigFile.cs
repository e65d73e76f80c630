using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Lab.Hosting.Data;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// The kubeconfig: a context per cluster named as the cluster, the first one current; after them one per cluster that may only look.
/// </summary>
internal static partial class KubeconfigFile
{
    public const string Namespace = "redis";
    private const string Presenter = "presenter";
    private const string Viewer = "viewer";

    /// <summary>Returns the kubeconfig of the data directory, whose tokens never change.</summary>
    public static string Compose(LabAuthority authority, IReadOnlyList<LabClusterAddress> clusters) =>
        Compose(clusters, GetServer, authority.AuthorityPem, new(authority.Token, authority.ViewerToken));

    /// <summary>Recognizes the lab's kubeconfig by its two users, which also remain when kubectl rewrites the file.</summary>
    public static bool IsOwn(string kubeconfig)
    {
        var lines = kubeconfig.Split('\n', StringSplitOptions.TrimEntries);
        return lines.Contains($"- name: {Presenter}") && lines.Contains($"- name: {Viewer}");
    }

    /// <summary>Returns whether a tool such as kind has added a user while KUBECONFIG named the lab's file.</summary>
    public static bool HasOtherUsers(string kubeconfig) => UserEntry().Count(kubeconfig) > 2;

    public static string GetServer(LabClusterAddress cluster) => cluster.KubernetesApi.GetLeftPart(UriPartial.Authority);

    /// <param name="authorityPem">Null if the servers have a certificate that the system trusts.</param>
    public static string Compose(
        IReadOnlyList<LabClusterAddress> clusters, Func<LabClusterAddress, string> server, string? authorityPem, LabTokens tokens)
    {
        var text = new StringBuilder();
        text.Append("apiVersion: v1\nkind: Config\npreferences: {}\n");
        text.Append("current-context: ").Append(clusters[0].Name).Append("\nclusters:\n");
        foreach (var cluster in clusters)
        {
            text.Append("- name: ").Append(cluster.Name).Append("\n  cluster:\n    server: ").Append(server(cluster)).Append('\n');
            if (authorityPem is not null)
            {
                var data = Convert.ToBase64String(Encoding.UTF8.GetBytes(authorityPem));
                text.Append("    certificate-authority-data: ").Append(data).Append('\n');
            }
        }

        text.Append("contexts:\n");
        AppendContexts(text, clusters, "", Presenter);
        AppendContexts(text, clusters, "-view", Viewer);
        text.Append("users:\n");
        AppendUser(text, Presenter, tokens.Presenter);
        AppendUser(text, Viewer, tokens.Viewer);
        return text.ToString();
    }

    private static void AppendContexts(StringBuilder text, IReadOnlyList<LabClusterAddress> clusters, string suffix, string user)
    {
        foreach (var cluster in clusters)
        {
            text.Append("- name: ").Append(cluster.Name).Append(suffix).Append("\n  context:\n    cluster: ").Append(cluster.Name)
                .Append("\n    namespace: ").Append(Namespace).Append("\n    user: ").Append(user).Append('\n');
        }
    }

    private static void AppendUser(StringBuilder text, string name, string token) =>
        text.Append("- name: ").Append(name).Append("\n  user:\n    token: ").Append(token).Append('\n');

    /// <summary>A context has the key too, but deeper.</summary>
    [GeneratedRegex("^[- ] user:", RegexOptions.Multiline)]
    private static partial Regex UserEntry();
}
