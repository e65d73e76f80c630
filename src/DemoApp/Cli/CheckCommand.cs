using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary><c>demoapp check</c> tells whether the demo can run on the user's clusters or Redis.</summary>
internal sealed class CheckCommand : CliCommand
{
    private readonly StartFlags flags;

    public CheckCommand(AppFolders folders, Func<StartOptions, Task<int>> run)
        : base("check", "check [FLAGS]", "checks your own clusters or Redis; breaks nothing")
    {
        flags = new(folders);
        flags.Context.Description = "checks this kubeconfig context; repeat it for each cluster";
        flags.Redis.Description = "checks one Redis or Valkey server, without Kubernetes";
        flags.AddTo(this);
        SetAction(result => run(flags.Read(result)));
    }

    public override string HelpText => $"""
        Usage: demoapp check [FLAGS]

        Checks whether the demo can run on your own clusters or your own Redis, and says
        how to fix each problem. It breaks nothing, and ends within 30 seconds. Its only
        change is one Redis key, which expires after a minute.

        {Help.List(flags.Context, flags.Namespace, flags.Redis)}

        It takes the same settings as the demo; see demoapp help settings.
        The exit code is 1 if a check has failed, and 0 otherwise.

        Examples
          demoapp check --context east --context west
          demoapp check --redis redis://localhost:6379
        """;
}
