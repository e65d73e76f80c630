namespace DemoApp.Tests.ResultTables;

/// <summary>Writes the observations of a team that acts at random, in the words of <see cref="TeamSituation"/>.</summary>
internal sealed class TeamWalk(Random random)
{
    private const string Serving = "ok", Recovering = "recovering", Silent = "silent";

    private string database = Serving;
    private bool isFederated, isRerouted;

    private string State => $"{database} {(isFederated ? "federated" : "ok")} {(isRerouted ? "route=testdb-federated" : "ok")}";

    /// <summary>Returns the observations of one action. An action that the lab's state rules out only lets time pass.</summary>
    public string[] Act() => (random.Next(12), database) switch
    {
        (0, _) or (1 or 2, Serving) => Change(() => database = Recovering),
        (1 or 2 or 3, Recovering) => [.. Change(() => database = Silent), State],
        (1 or 2, Silent) => Change(() => database = Serving),
        (4 or 5, _) => [.. Change(() => (isFederated, isRerouted) = (true, true)), State],
        (6, _) => Change(() => isRerouted = false),
        (7, Serving) => Change(() => (isFederated, isRerouted) = (false, false)),
        (7, _) => [$"{State} changed=Job", State],
        (8, _) => [$"{State} running=reset", .. Restore(), "succeeded=reset"],
        (9, _) => ["restart all.unlisted", State],
        (10, Serving) => [$"{State} running=break-prepared", Recovering, Silent, Silent, .. Restore(), "succeeded=break-prepared"],
        (11, Serving) => ["drilling", "drilling recovering", .. Restore().Select(state => $"{state} solved={random.Next(1, 9)}")],
        _ => [$"{State} kubectl cart key"],
    };

    private string[] Restore() => Change(() => (database, isFederated, isRerouted) = (Serving, false, false));

    private string[] Change(Action change)
    {
        change();
        return [State];
    }
}
