using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>
/// A client knows that its server is a replica, and refuses writes by itself. <see cref="VerdictTests"/> explains the lines.
/// </summary>
public sealed class ReplicaTests
{
    private const string Requests = "++|++++++++++++++++";
    private const string Remedy = """
        The client must replace each connection that leads to a replica.
        In StackExchange.Redis, check that you use version 4 and a host name.
        The test gives you a name if your own connection string has one.
        With an IP address or version 3, use ConfigCheckSeconds = 1 with the hosted service LeaveReplica.
        docs/aspnet-core.md shows where that goes.
        """;

    private static readonly Expectation Read = new(new(ActivityKind.Command, "HMGET", "product:*")) { IsPrompted = true };
    private static readonly Expectation Write = new(new(ActivityKind.Command, "HMSET", "product:*")) { IsPrompted = true };

    [Fact]
    public void Cache_ThatOnlyReadsOnTheReplica_IsToldToLeaveIt_AndNotToIgnoreItsWrites()
    {
        var seen = Demote(VerdictTests.Observe(Requests, (Read, "++|*"), (Write, "++|")));

        var failure = Assert.Single(new Judge(new(seen)).Decide().Failures);

        Assert.Equal($"It steadily sent HMSET product:* before the fault, and never again.\n{Remedy.ReplaceLineEndings("\n")}", failure);
    }

    [Theory]
    [InlineData(0, 1, true, Verdict.Failed)]
    [InlineData(0, 1, false, Verdict.Passed)]
    [InlineData(1, 1, true, Verdict.Passed)]
    [InlineData(0, 0, true, Verdict.Passed)]
    internal void SecondAddress_HidesNoConnection_ThatWroteAndStaysOnTheReplica(int before, int after, bool staysOnReplica, Verdict verdict)
    {
        var seen = Demote(VerdictTests.Observe(Requests, (Write, "++++++++|*")));
        seen = seen with
        {
            Exchanges = [.. seen.Exchanges.Select(write => write with { Cluster = write.SentAt < seen.BeganAt ? before : after })],
            ReachesOnlyReplica = staysOnReplica,
        };

        Assert.Equal(verdict, new Judge(new(seen)).Decide().Verdict);
    }

    [Theory]
    [InlineData("++|++++++", true, false)]
    [InlineData("++|++++++", false, true)]
    [InlineData("++|++++++++++++++++++", true, true)]
    public void Watch_WhileTheSecondAddressServes_GivesTheFirstConnectionTimeToLeave(string requests, bool staysOnReplica, bool isComplete)
    {
        var seen = Demote(VerdictTests.Observe(requests, (Write, "++++++++|*")));
        seen = seen with
        {
            Exchanges = [.. seen.Exchanges.Select(write => write with { Cluster = write.SentAt < seen.BeganAt ? 0 : 1 })],
            ReachesOnlyReplica = staysOnReplica,
        };

        Assert.Equal(isComplete, new Judge(new(seen)).IsComplete);
    }

    private static Observation Demote(Observation seen) => seen with
    {
        Scenario = Scenario.All.Single(scenario => scenario.CountsFromLastStep),
        Library = ClientLibrary.Find("SE.Redis"),
        Modes = [(seen.BeganAt, ProxyMode.Demoted), (seen.ReturnedAt, ProxyMode.ReadOnly)],
        Exchanges = [.. seen.Exchanges.Select(exchange => exchange with { IsWrite = Write.Matches(exchange) })],
        ReachesOnlyReplica = true,
    };
}
