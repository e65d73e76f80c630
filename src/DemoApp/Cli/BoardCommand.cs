using System.CommandLine;
using DemoApp.Cli.Teams;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary><c>demoapp board [DIR]</c> shows the progress of all teams of a workshop.</summary>
internal sealed class BoardCommand : CliCommand
{
    public const string OnlyItsFlags = "board takes only --port and one --context. See demoapp help board.";

    private readonly Argument<string[]> folder = new("DIR") { Description = "the folder of teams.json (default: workshop), or that file" };
    private readonly StartFlags flags;

    /// <param name="run">Also gets the path of teams.json.</param>
    public BoardCommand(AppFolders folders, Func<StartOptions, string, Task<int>> run)
        : base("board", "board [DIR]", "shows all teams of a workshop on one page")
    {
        flags = new(folders);
        flags.Port.Description = "listens on this port of localhost instead of 8080";
        flags.Context.Description = "the context for port-forwards (default: the current one)";
        flags.AddTo(this, [flags.Port, flags.Context]);
        Add(folder);
        SetAction(async result => result.GetValue(folder) switch
        {
            null or [] => await run(flags.Read(result), FindList("workshop")),
            [var named] => await run(flags.Read(result), FindList(named)),
            _ => result.Fail("board takes one folder. See demoapp help board."),
        });
    }

    public override string HelpText => $$"""
        Usage: demoapp board [DIR] [--port PORT] [--context NAME]

        Shows all teams of a workshop on one page, and starts their labs over. It reads
        DIR/teams.json, which demoapp manifests --teams writes. For labs that you have
        started with --team NAME, write that file yourself:

          [{"name": "team-1", "address": "http://localhost:8081/", "passcode": "..."}]

        Only "Start over" needs the passcode, which the board sends only over HTTPS or
        to this machine. A team without an address is reached by a port-forward into the
        namespace demoapp-NAME, with your kubeconfig.

        {{Help.List(folder, flags.Port, flags.Context)}}

        Scripts read GET /api/v1/board, and the class's result with ?format=csv.

        Examples
          demoapp board workshop
        """;

    public override string DescribeUnsupported(string option) => OnlyItsFlags;

    /// <param name="named">The list's folder, or the list itself.</param>
    private static string FindList(string named)
    {
        var path = Path.GetFullPath(Path.Combine(".", AppFolders.ExpandHome(named)));
        var isFile = File.Exists(path) || (Path.GetExtension(path) == ".json" && !Directory.Exists(path));
        return isFile ? path : Path.Combine(path, TeamList.FileName);
    }
}
