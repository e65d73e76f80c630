using DemoApp.Cli.Teams;
using DemoApp.Kubernetes.Tunnels;
using DemoApp.Platform.Background;

namespace DemoApp.Features.Board;

/// <summary>Runs the loops of all teams. It keeps what they observe only in memory.</summary>
internal sealed class BoardService : LoopService
{
    private readonly OrderedDictionary<string, Connection> teams = [];

    public BoardService(
        IReadOnlyList<TeamEntry> entries, HostingCluster cluster, ForgetStore forgets, TimeProvider time, ILogger<BoardService> logger)
        : base(time, logger)
    {
        foreach (var entry in entries)
        {
            var space = Team.GetNamespace(entry.Name);
            var forward = entry.Address is null ? new LoopbackForward(ct => cluster.OpenAsync(space, ct), logger) : null;
            var lab = new LabClient(entry.Name, forward?.Address ?? entry.GetRoot()!, entry.Passcode, time);
            var monitor = new TeamMonitor(lab, forward, time);
            teams[entry.Name] = new(lab, forward, monitor, new(lab, monitor, time), new(entry.Name, lab, forgets, time));
        }
    }

    public bool HasTeam(string name) => teams.ContainsKey(name);

    public BoardView GetView()
    {
        var now = Time.GetUtcNow();
        return new([.. teams.Select(team => ToRow(team.Key, team.Value, now))]);
    }

    public void StartOver(string name, bool forget) => teams[name].Resetter.Request(forget);

    public override void Dispose()
    {
        base.Dispose();
        foreach (var team in teams.Values)
        {
            team.Lab.Dispose();
            team.Forward?.Dispose();
        }
    }

    protected override Task RunAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(teams.SelectMany(team => team.Value.Loops.Select(loop => RunLoopAsync(team.Key, loop, stoppingToken))));

    private static BoardRow ToRow(string name, Connection team, DateTimeOffset now) =>
        new(name, new(team.Lab.Root, "admin"), team.Monitor.Status, now)
        {
            StartOver = team.Resetter.Last,
            ForgetRequestedAt = team.Resetter.ForgetRequestedAt,
            Waits = team.Reports.Waits,
        };

    private sealed record Connection(
        LabClient Lab, LoopbackForward? Forward, TeamMonitor Monitor, ReportReader Reports, TeamResetter Resetter)
    {
        public Func<CancellationToken, Task>[] Loops => Forward is null ? LabLoops : [Forward.RunAsync, .. LabLoops];

        private Func<CancellationToken, Task>[] LabLoops => [Monitor.RunAsync, Reports.RunAsync, Resetter.RunAsync];
    }
}
