using DemoApp.Cli;
using DemoApp.Commands;
using DemoApp.Composition;
using DemoApp.EndToEnd.Running;
using DemoApp.Features.Talk.Setup;
using DemoApp.Platform.Files;

namespace DemoApp.EndToEnd.Deployment.Own;

/// <summary>Runs <c>demoapp --context …</c> and <c>demoapp check</c> inside the test process.</summary>
internal static class OwnSetup
{
    /// <summary>What a cut of the lab's replication link needs.</summary>
    public static readonly string[] Peers =
        ["--Clusters:0:ReplicationAddress=demo-clustera", "--Clusters:1:ReplicationAddress=demo-clusterb"];

    /// <summary>The file is a setting, because KUBECONFIG would apply to every test in the process.</summary>
    public static string[] Contexts(string kubeconfig) =>
    [
        "--context", "demo-clustera", "--context", "demo-clusterb",
        $"--Clusters:0:Kubeconfig={kubeconfig}", $"--Clusters:1:Kubeconfig={kubeconfig}",
    ];

    public static DemoProgram Start(params string[] args) =>
        DemoProgram.Host("1", [.. ToSettings(args), "--Report:Keep=none"]);

    /// <summary>Starts a process, which keeps the port-forward's default timeouts.</summary>
    public static DemoProgram Launch(string kubeconfig) => DemoProgram.Launch("1", [.. Contexts(kubeconfig), "--Report:Keep=none"]);

    public static Task<SetupReport> CheckAsync(params string[] args)
    {
        string[] settings = ["--applicationName=DemoApp", .. ToSettings(args)];
        var start = new StartOptions(AppFolders.Find(Repository.Root), settings, Room: false);
        return Task.Run(() => CheckHost.CheckAsync(start, options => Program.Build(options), _ => { }));
    }

    private static IReadOnlyList<string> ToSettings(string[] args)
    {
        IReadOnlyList<string> settings = [];
        var commandLine = new CommandLine(AppFolders.Find(Repository.Root), SettingCatalog.All)
        {
            Demo = ReadAsync,
            Test = null!,
            Check = null!,
            Drill = null!,
            Board = null!,
        };
        commandLine.RunAsync(args, Console.Out, Console.Error).GetAwaiter().GetResult();
        return settings;

        Task<int> ReadAsync(StartOptions start)
        {
            settings = start.Settings;
            return Task.FromResult(0);
        }
    }
}
