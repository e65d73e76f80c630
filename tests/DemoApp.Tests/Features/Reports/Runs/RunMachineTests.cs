using Xunit;

namespace DemoApp.Tests.Features.Reports.Runs;

public sealed class RunMachineTests
{
    private const string Verified = """
        0 see a b
        2 see a b

        """;

    [Fact]
    public void Run_OfTheWholeStory_HasEveryFigure() => Plays(
        """
        10 start break a
        10.1 see a!RecoveryReset b busy
        12.5 turn a 500 testdb
        12.6 see a!refused b busy
        20 turn a 504 testdb
        20 see a!silent b
        30 see a!silent b
        31 turn a 200 testdb-federated
        40 see a b
        44 see a b busy
        45 see a b
        46 see a b
        47 see a b
        """,
        """
        10 run 20260102-030415-a: break of a, presenter
        47 over at 45: healthy again
          a: 2.50 s (500), 0.10 s (rec RecoveryReset), 18.5 s (via testdb-federated), 30.0 s, 18.5 s

        """);

    [Theory]
    [InlineData("22 see a b failing\n23 see a b\n24 see a b", "23 over at 20: ")]
    [InlineData("29 see a b failing\n30 see a b failing\n31 see a b failing", "30 over at 20: ")]
    public void Run_WhoseVisitorStillFails_WaitsForItUpToTenSeconds(string script, string end) => Assert.Contains(
        end, RunPlay.Play($"{Verified}10 see a!silent b failing\n20 see a b failing\n{script}"), StringComparison.Ordinal);

    [Fact]
    public void Drill_ThatStartsRightAfterAnOutage_EndsItsRun() => Assert.Contains(
        "21 over at 20: healthy; the next break started another run",
        RunPlay.Play($"{Verified}10 see a!silent b\n20 see a b\n21 start drill a b"), StringComparison.Ordinal);

    [Fact]
    public void Error_ThatEverythingWasWellAfter_IsNoPartOfALaterRun() => Assert.DoesNotContain(
        "504", RunPlay.Play(Verified + "3 turn a 504 testdb\n6 see a b\n10 see a!RecoveryReset b\n15 see a b\n17 see a b"),
        StringComparison.Ordinal);

    [Fact]
    public void Run_ThatNobodyVisits_SaysNotSeen() => Plays(
        """
        10 see a!RecoveryReset b
        15 see a b
        17 see a b
        """,
        """
        10 run 20260102-030415-a: a: rec RecoveryReset, observed
        17 over at 15: healthy again
          a: not seen, not seen, not seen, not seen, not seen

        """);

    [Fact]
    public void Break_AnAttendeeMetFirst_IsCountedFromThere() => Plays(
        """
        9 turn a 504 testdb
        9.4 see a!silent b
        12 turn a 200 testdb
        12 see a b
        14 see a b
        """,
        """
        9.4 run 20260102-030414-a: a: testdb Silent, observed
        14 over at 12: healthy again
          a: not seen, 0.40 s (testdb Silent), not seen, 3.00 s, 3.00 s

        """);

    [Fact]
    public void Failure_ThatWasOverBeforeTheBreak_IsNotOfTheRun() => Plays(
        """
        8 turn a 500 testdb
        9 turn a 200 testdb
        10 see a!silent b
        12 see a b
        14 see a b
        """,
        """
        10 run 20260102-030415-a: a: testdb Silent, observed
        14 over at 12: healthy again
          a: not seen, not seen, not seen, 2.00 s, not seen

        """);

    [Fact]
    public void Run_OfAStartingLab_OrOfAStoredOperation_DoesNotBegin() => Assert.Equal("", RunPlay.Play("""
        9 restart none
        10 see a!Initializing,refused,0 b!blind
        1 start break a
        12 see a!silent b!silent
        13 turn a 504 testdb
        20 see a b
        """));

    [Theory]
    [InlineData("0 see a b\n1 start break b", "break of b, presenter")]
    [InlineData("0 see a!silent b\n1 start break b", "break of b, presenter")]
    [InlineData("0 see a b\n1 see a b!flag", "b: spec.clusterRecovery is set, observed")]
    [InlineData("0 see a!silent b\n1 see a!silent b!flag", "b: spec.clusterRecovery is set, observed")]
    [InlineData("0 see a b\n1 see a b!slow", "b: network fault, observed")]
    [InlineData("0 see a b\n1 see a b!linkCut", "b: replication link cut, observed")]
    [InlineData("0 see a b!flag,refused\n1 restart none\n1 see a b!flag,refused", "b: already down when DemoApp started, observed")]
    public void Incident_OrTheOperationThatCausesIt_BeginsARun(string script, string cause) =>
        Assert.Equal($"1 run 20260102-030406-b: {cause}\n", RunPlay.Play(script));

    [Fact]
    public void Run_OfAnOperationThatBrokeNothing_IsForgotten() => Plays(
        """
        10 start killPods b
        11 see a b busy
        12 see a b
        14 see a b
        """,
        """
        10 run 20260102-030415-b: killPods of b, presenter
        14 forgotten

        """);

    [Fact]
    public void Run_WhileAStoryKeepsItOpen_EndsWithTheReset() => Plays(
        """
        10 see a!silent b
        20 see a b busy
        90 see a b busy
        91 start reset a b
        92 see a b busy
        93 see a b
        95 see a b
        """,
        """
        10 run 20260102-030415-a: a: testdb Silent, observed
        95 over at 93: reset to the initial state
          a: not seen, not seen, not seen, 10.0 s, not seen

        """);

    [Fact]
    public void Break_BeforeAHealedRunHasEnded_BeginsAnotherRun() => Plays(
        """
        10 see a!silent b
        20 see a b
        30 start break b
        31 see a b!RecoveryReset
        """,
        """
        10 run 20260102-030415-a: a: testdb Silent, observed
        30 over at 20: healthy; the next break started another run
          a: not seen, not seen, not seen, 10.0 s, not seen
        30 run 20260102-030435-b: break of b, presenter

        """);

    [Fact]
    public void Database_ThatAnswersForAMoment_IsRepairedWhenItStays() => Plays(
        """
        10 see a!refused b
        12 see a b
        13 see a!silent b
        20 see a b
        22 see a b
        """,
        """
        10 run 20260102-030415-a: a: testdb Refused, observed
        22 over at 20: healthy again
          a: not seen, not seen, not seen, 10.0 s, not seen

        """);

    [Fact]
    public void Run_OfAClusterWhoseApiServerIsGone_FollowsItsDatabase() => Plays(
        """
        10 see a!blind b
        11 see a!blind,silent b
        12 see a!blind b
        14 see a!blind b
        """,
        """
        11 run 20260102-030416-a: a: testdb Silent, observed
        14 over at 12: healthy again
          a: not seen, not seen, not seen, 1.00 s, not seen
        """);

    [Fact]
    public void Run_InterruptedByARestart_ContinuesWithItsIncident() => Assert.Equal(
        "12 run stored: break of a, presenter\n22 over at 20: healthy again\n"
            + "  a: not seen, 12.0 s (testdb Silent), not seen, 20.0 s, not seen\n",
        RunPlay.Play("0 restart continue a\n12 see a!silent,left-broken b\n20 see a b\n22 see a b"));

    [Fact]
    public void Responses_BeforeAnInterruptedRunContinues_BelongToIt() => Assert.Contains(
        "  a: 9.00 s (500), 12.0 s (testdb Silent), 2.00 s (via group), 20.0 s, 2.00 s\n",
        RunPlay.Play(
            "0 restart continue a\n9 turn a 500 testdb\n11 turn a 200 group\n12 see a!silent,left-broken b\n20 see a b\n22 see a b"),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("10 see a!refused b\n11 see a b\n13 see a b\n20 see a b")]
    [InlineData("10 see a b!refused\n20 see a b!refused")]
    public void Run_WhoseOutageEndedBeforeTheRestart_StaysStopped(string script) =>
        Assert.Equal("", RunPlay.Play($"0 restart continue a\n{script}"));

    [Fact]
    public void Incident_ThatOutlastsTheLongestRun_GetsNoSecondOne() => Assert.Single(
        RunPlay.Play($"{Verified}\n10 see a!silent b\n7300 see a!silent b\n7400 see a!silent b").Split('\n'),
        line => line.Contains(" run 2", StringComparison.Ordinal));

    [Theory]
    [InlineData("30 learn a 10 12")]
    [InlineData("10 see a!silent b\n20 see a b\n22 see a b\n30 learn a 10")]
    public void Break_ThatIsLearnedAfterItsOutage_BeginsNoRun_SoTheNextOutageGetsItsOwn(string script) => Assert.Equal(
        ["31 run 20260102-030436-b: break of b, presenter"],
        RunPlay.Play($"{Verified}{script}\n31 start break b").Split('\n').Where(line => line.StartsWith('3')));

    [Fact]
    public void Break_ThatIsLearnedJustAfterItHasFinished_BeginsItsRun() =>
        Plays("11 learn a 10 10.5", "11 run 20260102-030415-a: break of a, presenter");

    private static void Plays(string script, string told) => Assert.Equal(
        told.ReplaceLineEndings("\n").TrimEnd(), RunPlay.Play(Verified + script).TrimEnd());
}
