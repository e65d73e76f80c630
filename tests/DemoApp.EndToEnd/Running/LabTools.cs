namespace DemoApp.EndToEnd.Running;

/// <summary>kubectl and redis-cli, as a presenter types them, against the clusters of a running program.</summary>
internal static class LabTools
{
    public static Task<ToolAnswer> KubectlAsync(this DemoProgram program, params string[] arguments) =>
        Tool.RunAsync("kubectl", arguments, environment: Environment(program));

    /// <summary>Runs a line that uses kubectl, in the repository's folder.</summary>
    public static Task<ToolAnswer> ShellAsync(this DemoProgram program, string line)
    {
        PathTools.Require("kubectl");
        return Tool.RunAsync("sh", ["-c", $"cd '{Repository.Root}' && {line}"], environment: Environment(program));
    }

    /// <summary>How the first cluster is reached, from the lab's kubeconfig.</summary>
    public static async Task<string> ClusterFieldAsync(this DemoProgram program, string path) => (await program.KubectlAsync(
        "config", "view", "--raw", "--minify", "--context", "demo-clustera", "-o", $"jsonpath={{.{path}}}")).Succeeded().Output;

    /// <summary>A command that goes on, as <c>get -w</c>; returns once its first line is there.</summary>
    public static async Task<Lines> KubectlWatchAsync(this DemoProgram program, params string[] arguments)
    {
        var lines = new Lines(Tool.Start("kubectl", arguments, Environment(program)));
        await Until.TrueAsync($"the first line of kubectl {string.Join(' ', arguments)}", () => lines.Current.Length > 1, () => lines.Text);
        return lines;
    }

    public static Task<ToolAnswer> BreakByKubectlAsync(this DemoProgram program, string cluster = "demo-clustera") => program.KubectlAsync(
        "--context", cluster, "-n", "redis", "patch", "rec", cluster, "--type", "merge", "--patch", """{"spec":{"clusterRecovery":true}}""");

    /// <summary>The rec runs again; its database waits for a person.</summary>
    public static Task RecRunsAgainAsync(this DemoProgram program, string cluster = "demo-clustera") => Until.SeenAsync(
        $"{cluster} Running, clusterRecovery cleared",
        async () => (await program.KubectlAsync("--context", cluster, "-n", "redis", "get", "rec", cluster, "-o", "jsonpath={.status.state}/{.spec.clusterRecovery}")).Output,
        seen => seen is "Running/" or "Running/false");

    public static async Task RecoverDatabaseAsync(this DemoProgram program, string cluster = "demo-clustera")
    {
        var answer = await program.KubectlAsync("--context", cluster, "-n", "redis", "exec", $"{cluster}-0", "--", "rladmin", "recover", "all");
        answer.Succeeded();
    }

    public static Task<ToolAnswer> RedisAsync(this DemoProgram program, int cluster, params string[] command) =>
        Tool.RunAsync("redis-cli", ["-p", $"{program.TestdbPorts[cluster]}", .. command]);

    /// <summary>With its own home folder, kubectl neither reads nor fills the user's cache.</summary>
    public static Dictionary<string, string> Environment(DemoProgram program) =>
        new() { ["KUBECONFIG"] = program.Kubeconfig, ["HOME"] = program.Folder };
}
