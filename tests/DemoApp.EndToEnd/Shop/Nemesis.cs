using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Shop;

/// <summary>Disturbs the lab through the presenter's API, and heals it again.</summary>
internal sealed class Nemesis(DemoProgram lab, Random random, History history)
{
    public const string Name = "nemesis";

    /// <summary>The first seeds, up to this one, play each sequence of faults once.</summary>
    public const int Plays = 5;

    public static readonly string[] Sites = ["demo-clustera", "demo-clusterb"];

    public static bool OnlyCutsLinks(int seed) => seed % Plays == 0;

    public async Task PlayAsync(int seed)
    {
        var (site, other) = random.Next(2) == 0 ? (Sites[0], Sites[1]) : (Sites[1], Sites[0]);
        Func<Task>[] steps = (seed % Plays) switch
        {
            // The links stay cut for longer than a change takes to be compacted.
            0 => [Fault(site, "linkCut"), Maybe(Fault(other, "linkCut")), Pause(3500), End(site), Pause(300)],
            1 => [Fault(site, "slow"), Maybe(Fault(site, "dead-connections")), Pause(1000), Fault(other, "silent"), Pause(1200)],
            2 => [Fault(other, "linkCut"), Fault(site, "silent"), Pause(1100), Route(site, "group"), End(site, "silent"), Route(site, "testdb")],
            3 => [Maybe(Fault(site, "linkCut")), Break(site), Federate(site), Pause(1500), Repair(site)],
            _ => [Route(site, "group"), Fault(site, "linkCut"), Pause(500), Break(site), LoseData(site), Pause(500)],
        };
        foreach (var step in steps)
        {
            await Task.Delay(random.Next(100, 500));
            await step();
        }
    }

    public Task HealAsync() => DoAsync("""{"kind":"reset"}""");

    private Func<Task> Fault(string site, string fault) =>
        () => DoAsync($$"""{"kind":"fault","clusters":["{{site}}"],"fault":"{{fault}}","confirm":"{{site}}"}""");

    private Func<Task> End(string site, string fault = "linkCut") =>
        () => DoAsync($$"""{"kind":"endFault","clusters":["{{site}}"],"fault":"{{fault}}"}""");

    private Func<Task> Route(string site, string service) =>
        () => DoAsync($$"""{"kind":"route","cluster":"{{site}}","service":"{{service}}"}""");

    private Func<Task> Break(string site) => () => DoAsync($$"""{"kind":"break","clusters":["{{site}}"],"confirm":"{{site}}"}""");

    private Func<Task> Federate(string site) => () => DoAsync($$"""{"kind":"federate","clusters":["{{site}}"]}""");

    private Func<Task> Repair(string site) => () => DoAsync($$"""{"kind":"repair","cluster":"{{site}}"}""");

    /// <summary>This repair discards what had not been replicated, which the console's repair avoids after a cut link.</summary>
    private Func<Task> LoseData(string site) => async () =>
    {
        history.Add(Name, $"rladmin recover db testdb only_configuration in {site}");
        var answer = await lab.KubectlAsync(
            "--context", site, "-n", "redis", "exec", $"{site}-0", "--", "rladmin", "recover", "db", "testdb", "only_configuration");
        answer.Succeeded();
    };

    private static Func<Task> Pause(int milliseconds) => () => Task.Delay(milliseconds);

    private Func<Task> Maybe(Func<Task> step) => random.Next(2) == 0 ? step : () => Task.CompletedTask;

    private async Task DoAsync(string body)
    {
        history.Add(Name, body);
        await lab.DoAsync(body);
        history.Add(Name, "done");
    }
}
