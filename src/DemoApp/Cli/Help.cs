using DemoApp.Platform;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary>The help texts. Each fits a terminal of 80 by 24 characters. <see cref="TestCommand"/> has its own help.</summary>
internal static class Help
{
    private const string Drill = """
        Usage: demoapp drill [N] [FLAGS]

        Starts the simulated clusters, and breaks them without saying how. You find and
        fix the fault with kubectl in a second terminal, and DemoApp checks your fix.
        The page /drill has hints. An unfinished drill resumes at the next start.

          N                 the number of a drill (default: the next unsolved one)
          --list            lists the drills and your best times
          --room            lets a class submit diagnoses from their phones
          --port PORT       listens on this port instead of 8080
          --passcode TEXT   sets the presenter's passcode instead of generating it

        Examples
          demoapp drill
          demoapp drill 3 --room
        """;

    private const string Check = """
        Usage: demoapp check [FLAGS]

        Checks whether the demo can run on your own clusters or your own Redis, and says
        how to fix each problem. It breaks nothing, and ends within 30 seconds. Its only
        change is one Redis key, which expires after a minute.

          --context NAME     checks this kubeconfig context; repeat it for each cluster
          --namespace NAME   the namespace of Redis Enterprise (default: redis)
          --redis URL        checks one Redis or Valkey server, without Kubernetes

        It takes the same settings as the demo; see demoapp help settings.
        The exit code is 1 if a check has failed, and 0 otherwise.

        Examples
          demoapp check --context east --context west
          demoapp check --redis redis://localhost:6379
        """;

    private const string Manifests = """
        Usage: demoapp manifests [DIR] [--force]
               demoapp manifests [DIR] --teams N --image IMAGE [--gateway G --domain D]

        Writes DemoApp's Kubernetes manifests to a folder: overlays that deploy DemoApp,
        and network faults to try with kubectl apply. It changes no cluster.

          DIR       the folder to write to (default: k8s)
          --force   overwrites files that you have changed

        For a workshop, it writes a lab and a passcode for each team, and cards to
        print. DIR is then "workshop" by default. Teams keep their passcodes.

          --teams N                 how many; each gets a namespace demoapp-team-N
          --image IMAGE             DemoApp's image, where the cluster can pull it
          --gateway NAMESPACE/NAME  a Gateway with HTTPS; without it, teams port-forward
          --domain DOMAIN           each team gets https://team-N.DOMAIN
          --component NAME          adds a component such as gke to each lab; repeatable

        Examples
          demoapp manifests deploy
          demoapp manifests --teams 10 --image registry.example/demoapp:v1
        """;

    private const string Board = """
        Usage: demoapp board [DIR] [--port PORT] [--context NAME]

        Shows all teams of a workshop on one page, and starts their labs over. It reads
        DIR/teams.json, which demoapp manifests --teams writes. For labs that you have
        started with --team NAME, write that file yourself:

          [{"name": "team-1", "address": "http://localhost:8081/", "passcode": "..."}]

        Only "Start over" needs the passcode, which the board sends only over HTTPS or
        to this machine. A team without an address is reached by a port-forward into the
        namespace demoapp-NAME, with your kubeconfig.

          DIR              the folder of teams.json (default: workshop), or that file
          --port PORT      listens on this port of localhost instead of 8080
          --context NAME   the context for port-forwards (default: the current one)

        Scripts read GET /api/v1/board, and the class's result with ?format=csv.

        Examples
          demoapp board workshop
        """;

    /// <param name="topic">A command or "settings". Anything else gets the overview.</param>
    public static string GetText(string? topic, AppFolders folders) => topic switch
    {
        "drill" => Drill,
        "check" => Check,
        ManifestsCommand.CommandName => Manifests,
        BoardCommand.CommandName => Board,
        "settings" => SettingsHelp.GetText(folders),
        _ => GetOverview(folders),
    };

    private static string GetOverview(AppFolders folders) => $"""
        DemoApp {VersionInfo.Own.Version}: the database outage you can click

          demoapp [FLAGS]           starts the shop, the console and simulated clusters
          demoapp drill [N]         hides a fault for you to find and fix with kubectl
          demoapp test -- COMMAND   tests whether your own application survives outages
          demoapp check [FLAGS]     checks your own clusters or Redis; breaks nothing
          demoapp manifests [DIR]   writes the Kubernetes manifests to a folder
          demoapp board [DIR]       shows all teams of a workshop on one page
          demoapp help COMMAND      explains a command; "help settings" lists settings
          demoapp --version         prints the version

          --room             lets phones on the same network open the shop
          --port PORT        listens on this port instead of 8080
          --passcode TEXT    sets the presenter's passcode instead of generating it
          --redis URL        runs on your own Redis or Valkey, without Kubernetes
          --context NAME     runs on a real Redis Enterprise cluster; repeat it for each
          --namespace NAME   the namespace in those clusters (default: redis)

        Examples
          demoapp --room --passcode my-passcode
          demoapp test --url http://localhost:5000/cart -- npm start

        Scripts use the HTTP API, which http://localhost:8080/swagger describes.
        Data is kept in {folders.Data}
        """;
}
