using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>A kubeconfig of a service account that may do what k8s/base/role.yaml grants, or less, in both clusters of a lab.</summary>
internal sealed class LimitedAccess : IAsyncDisposable
{
    private const string Account = "demoapp-limited";
    private static readonly string[] Clusters = ["demo-clustera", "demo-clusterb"];
    private readonly DemoProgram lab;
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-access-").FullName;

    private LimitedAccess(DemoProgram lab) => this.lab = lab;

    /// <summary>The rules of the Role, each as its text with the comment above it.</summary>
    public static IReadOnlyList<string> Rules { get; } = ReadRules();

    public string Kubeconfig => Path.Combine(folder, "kubeconfig");

    public static async Task<LimitedAccess> CreateAsync(DemoProgram lab)
    {
        var access = new LimitedAccess(lab);
        File.Copy(lab.Kubeconfig, access.Kubeconfig);
        await access.GrantAsync(Rules);
        foreach (var cluster in Clusters)
        {
            var token = await access.KubectlAsync(cluster, "create", "token", Account);
            await access.ConfigAsync("set-credentials", $"{Account}-{cluster}", $"--token={token.Trim()}");
            await access.ConfigAsync("set-context", cluster, $"--user={Account}-{cluster}");
        }
        return access;
    }

    /// <summary>A service account, a Role with these rules, and their binding, all of one name.</summary>
    public static string Manifest(string account, IEnumerable<string> rules) => $$"""
        ---
        {apiVersion: v1, kind: ServiceAccount, metadata: {name: {{account}} } }
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: {{account}} }
        rules:
        {{string.Concat(rules)}}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: {{account}} }
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{account}} }
        subjects: [{kind: ServiceAccount, namespace: redis, name: {{account}} }]

        """;

    /// <summary>Grants all rules but those that contain one of the words.</summary>
    public Task GrantWithoutAsync(params string[] words) =>
        GrantAsync(Rules.Where(rule => !words.Any(word => rule.Contains(word, StringComparison.Ordinal))));

    /// <summary>From now on these rules hold, and no others.</summary>
    public async Task GrantAsync(IEnumerable<string> rules)
    {
        var file = Path.Combine(folder, "role.yaml");
        await File.WriteAllTextAsync(file, Manifest(Account, rules), TestContext.Current.CancellationToken);
        foreach (var cluster in Clusters)
        {
            await KubectlAsync(cluster, "apply", "-f", file);
        }
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    private async Task<string> KubectlAsync(string cluster, params string[] arguments) =>
        (await lab.KubectlAsync(["--context", cluster, "-n", "redis", .. arguments])).Succeeded().Output;

    private async Task ConfigAsync(params string[] arguments) =>
        (await lab.KubectlAsync(["--kubeconfig", Kubeconfig, "config", .. arguments])).Succeeded();

    private static List<string> ReadRules()
    {
        var (rules, comment, inRules) = (new List<string>(), "", false);
        foreach (var line in File.ReadLines(Path.Combine(Repository.Root, "k8s", "base", "role.yaml")))
        {
            if (!inRules)
            {
                inRules = line == "rules:";
            }
            else if (line.StartsWith('#'))
            {
                comment += line + "\n";
            }
            else if (line.StartsWith('-'))
            {
                rules.Add(comment + line + "\n");
                comment = "";
            }
            else
            {
                rules[^1] += line + "\n";
            }
        }
        return rules;
    }
}
