using DemoApp.Tester.Clients;
using DemoApp.Tester.Proxy;

namespace DemoApp.Tester.Verdicts;

/// <summary>Chooses the advice for a failover by Sentinel. Where a client has no setting that meets a limit, it says so.</summary>
internal sealed class FailoverAdvice(Observation seen)
{
    private SentinelSettings Settings => seen.Library.Sentinel;

    public string ForLongWait()
    {
        var timeouts = new TimeoutRules(seen);
        if (seen.Scenario.HangsSentinel && Settings is { Timeout: { } timeout, HungSentinel: { } sentinelTimeout })
        {
            return Use(timeouts.HasTimeout ? sentinelTimeout : $"{timeout} with {sentinelTimeout}");
        }
        return timeouts.Explain() ?? Use(Settings.Timeout, "ends the wait for a new master. Give the request a deadline of its own.");
    }

    public string ForLateReturn() => seen switch
    {
        { Scenario.IsSwitchover: true } => Use(Settings.Switchover, "makes it leave a living master sooner."),
        { Scenario.HangsSentinel: true } => Use(Settings.HungSentinel, "gets past a hung Sentinel in time."),
        _ when seen.Had(ProxyMode.Hung) => Use(Settings.HungMaster, "leaves a hung master in time."),
        _ => "After a connection error, ask the Sentinels for the master again, at least once a second.",
    };

    /// <param name="goal">Ends the sentence for a client without a setting.</param>
    private string Use(string? setting, string goal) =>
        setting is null ? $"No setting of {seen.Library.Name} is known that {goal}" : Use(setting);

    private string Use(string setting) => $"In {seen.Library.Name}, use {setting}.";
}
