using System.Diagnostics;

namespace DemoApp.EndToEnd.Running;

/// <summary>Runs <c>demoapp test</c> as a CI step does.</summary>
internal sealed class AppTestCommand
{
    private readonly int port = FreePort.Next();

    /// <summary>The address of a service that listens on the port in its environment variable PORT.</summary>
    public string Url => $"http://127.0.0.1:{port}/cart";

    public static string[] Program =>
        Repository.Program.EndsWith(".dll", StringComparison.Ordinal) ? ["dotnet", Repository.Program] : [Repository.Program];

    private static string[] Command => [.. Program, "test"];

    /// <summary>The environment names a cluster, which the command must ignore: it may break only its own lab.</summary>
    public Dictionary<string, string> Environment => field ??= new() { ["Clusters__0__Name"] = "production", ["PORT"] = $"{port}" };

    public Task<ToolAnswer> RunAsync(params string[] arguments) =>
        Tool.RunAsync(Command[0], [.. Command[1..], .. arguments], TimeSpan.FromMinutes(8), Environment);

    /// <summary>Restores SIGINT, because a shell starts its background jobs with that signal ignored.</summary>
    public Process Start(params string[] arguments) => Tool.Start("env", ["--default-signal=INT", .. Command, .. arguments], Environment);
}
