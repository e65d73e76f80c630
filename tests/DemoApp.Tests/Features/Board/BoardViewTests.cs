using DemoApp.Features.Board;
using DemoApp.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Board;

public sealed class BoardViewTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 5, 12, 0, 0, TimeSpan.Zero);

    /// <summary>The lab's clock is an hour ahead of the board's.</summary>
    private static readonly LabProgress Fresh = new(
        "x", Now.AddHours(1), "failOver", "Fail over", Since: Now.AddHours(1), IsWaiting: false, Steps: [], Drills: [],
        Predictions: [], CreatedAt: Now, ShopStatus: 504);

    private static readonly LabException Silent = new(LabProblem.Silent, "The lab is silent.");

    [Theory]
    [InlineData(178, false, false)]
    [InlineData(179, false, true)]
    [InlineData(179, true, false)]
    public void Team_ThreeMinutesOnAStep_IsMarkedUnlessItWaits(int secondsAtLastPoll, bool isWaiting, bool isMarked)
    {
        var row = Row("a", Fresh with { Since = Fresh.At.AddSeconds(-secondsAtLastPoll), IsWaiting = isWaiting }, pollAge: 1);

        Assert.Equal((secondsAtLastPoll + 1, isMarked), ((int)row.SecondsOnStep!, row.MayNeedHelp));
    }

    [Theory]
    [InlineData(3600, "- - -", false)]
    [InlineData(3600, "179 179 179", false)]
    [InlineData(3600, "180 180 -", true)]
    [InlineData(3600, "900 - -", false)]
    [InlineData(3600, "180", true)]
    [InlineData(3600, "", false)]
    [InlineData(20, "900 900 900", false)]
    public void Team_ThatHasNotConnected_IsMarkedOnceHalfOfTheOthersAreThreeMinutesAhead(int labAge, string othersLeads, bool isMarked)
    {
        var unstarted = Fresh with { Step = "connect", StepTitle = "Connect", Since = Fresh.At.AddSeconds(-labAge) };
        var others = othersLeads.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(lead => int.TryParse(lead, out var seconds)
            ? Fresh with { Steps = [new("connect", "", true, 3000), new("stake", "", true, 100), new("break", "", true, seconds - 100)] }
            : unstarted);

        var row = new BoardView([Row("a", unstarted), .. others.Select(progress => Row("b", progress))]).Teams[0];

        Assert.Equal(("Not started", null, isMarked), (row.StepTitle, row.SecondsOnStep, row.MayNeedHelp));
    }

    [Fact]
    public void Headline_BeforeTheClass_CallsForNoHelp_AndNamesALabThatIsGone()
    {
        var unstarted = Fresh with { Step = "connect", Since = Fresh.At.AddDays(-1) };
        BoardRow[] rows =
        [
            Row("a", unstarted), Row("b", unstarted, failure: Silent), Row("c", null, failure: new(LabProblem.Connecting, "Connecting.")),
            Row("d", unstarted, failure: Silent, startOver: new(StartOverStatus.Running, "")),
        ];

        Assert.Equal("No team has started. The lab of b is unreachable.", new BoardView(rows).Headline);
        Assert.Equal(
            ["", "Last seen 0:00 ago, not started. The lab is silent.", "Connecting.", "Starting over."], rows.Select(row => row.Note));
    }

    [Fact]
    public void Headline_BeforeAnyLabHasAnswered_CountsNoRepairs()
    {
        var (connecting, silent) = (Row("a", null, failure: new(LabProblem.Connecting, "")), Row("b", null, failure: Silent));

        Assert.Equal("Connecting.", new BoardView([connecting]).Headline);
        Assert.Equal("The lab of b is unreachable.", new BoardView([connecting, silent]).Headline);
    }

    [Fact]
    public void Feedback_IsShownOnlyWhileItIsCurrent()
    {
        var progress = Fresh with { Feedback = new("The rec is gone.") };

        Assert.Equal("The rec is gone.", Row("a", progress).Feedback);
        Assert.Null(Row("a", progress with { Step = "connect" }).Feedback);
        Assert.Null(Row("a", progress, failure: Silent).Feedback);
        Assert.Null(Row("a", progress, startOver: new(StartOverStatus.Running, "")).Feedback);
    }

    [Fact]
    public void Row_ThatShowsAnotherTeamsLab_SaysWhoseItIs()
    {
        var row = new BoardRow("team-1", new("https://lab.example/admin"), new(Now, Fresh with { Team = "team-2" }, null), Now);

        Assert.Equal((LabProblem.OtherTeam, "This is the lab of team-2. Check teams.json."), (row.Problem, row.Note));
    }

    [Fact]
    public void TimeOnStep_OfAPollThatEndedAfterTheBoardReadItsClock_IsNotNegative() =>
        Assert.Equal(0, Row("a", Fresh, pollAge: -1).SecondsOnStep);

    [Fact]
    public void Outage_ThatStartOverEnded_IsNotCompared()
    {
        var row = Row("a", Fresh with { Outage = new("abandoned", [new("Down", 0, 200)], [], DowntimeSeconds: 200) });

        Assert.Equal((false, "Start over ended its outage.", 60), (row.ShowsOutage, row.Note, (int)new BoardView([row]).ScaleSeconds));
    }

    [Theory]
    [InlineData(new[] { 50_000 }, 50_000)]
    [InlineData(new[] { 5, 280 }, 280)]
    [InlineData(new[] { 90, 50_000 }, 300)]
    [InlineData(new[] { 150, 200, 250, 50_000 }, 600)]
    public void Scale_IsThatOfTheLongestOutage_UnlessItWouldShrinkTheOthers(int[] lengths, int scale)
    {
        var rows = lengths.Select(length => Row("a", Fresh with { Outage = new("running", [new("Down", 0, length)], []) }));

        Assert.Equal(scale, new BoardView([.. rows]).ScaleSeconds);
    }

    [Fact]
    public void Team_WhoseLabNoLongerAnswers_SaysWhereItWas_AndClaimsNothingAboutNow()
    {
        var row = Row("a", Fresh, pollAge: 245, Silent);

        Assert.Equal((false, null, null, false), (row.Reachable, row.ShopStatus, row.SecondsOnStep, row.MayNeedHelp));
        Assert.Equal("Last seen 4:05 ago, at Fail over. The lab is silent.", row.Message);
    }

    [Theory]
    [InlineData(0, 0, "0 of 4 teams have repaired their cluster.")]
    [InlineData(1, 1, "1 of 4 teams has repaired its cluster. t1 may need help.")]
    [InlineData(3, 2, "3 of 4 teams have repaired their cluster. t1 and t2 may need help.")]
    [InlineData(2, 3, "2 of 4 teams have repaired their cluster. 3 teams may need help.")]
    public void Headline_CountsTheRepairsAndNamesWhoIsStuck(int repaired, int stuck, string headline)
    {
        var board = new BoardView([.. Enumerable.Range(1, 4).Select(number => Row($"t{number}", Fresh with
        {
            Since = Fresh.At.AddMinutes(number <= stuck ? -5 : 0),
            Outage = new(number <= repaired ? "repaired" : "running", [new("Down", 0, 50 * number)], []),
        }))]);

        Assert.Equal((headline, 200), (board.Headline, (int)board.ScaleSeconds));
    }

    [Fact]
    public void Csv_KeepsTheResultsOfALabThatIsGone_AndNamesStayText()
    {
        var done = Fresh with
        {
            Steps =
            [
                new("connect", "", true, 900), new("stake", "", false), new("break", "", true, 20.5), new("failOver", "", false, 7),
                new("repair", "", false),
            ],
            Outage = new("repaired", [], ["break", "repair"], DowntimeSeconds: 72.5, Report: "r1"),
            Drills = [new("workedAround", Hints: 1, Incident: 6, Seconds: 125.2), new("givenUp", Hints: 2, Incident: 5, Seconds: 61)],
        };
        var board = new BoardView([Row("=1+1", done, pollAge: 40, Silent), Row("Anna, \"Bob\"", Fresh)]);

        Assert.Equal(
            [
                "name,reachable,step,outage,downtimeSeconds,withoutKubectl,drills,hints,drillSummary,message,incidents,skipped,"
                    + "stakeSeconds,breakSeconds,watchSeconds,failOverSeconds,repairSeconds,resetSeconds,firstDrillSeconds,"
                    + "secondDrillSeconds,report,feedback",
                "'=1+1,false,Fail over,repaired,72.5,break repair,2,3,\"worked around in 2:05, 1 hint; given up after 1:01, 2 hints\","
                    + "\"Last seen 0:40 ago, at Fail over. The lab is silent.\",6 5,stake,,20.5,,7,,,,,https://lab.example/report/r1,",
                "\"Anna, \"\"Bob\"\"\",true,Fail over,,,,0,0,,,,,,,,,,,,,,",
                "",
            ],
            BoardCsv.Compose(board, CsvStyle.Script).Split("\r\n"));
    }

    [Fact]
    public void Csv_OfTeamsThatHaveNotStartedOrHaveStartedOver_SaysWhatTheirRowsSay()
    {
        var unstarted = Fresh with { Step = "connect", StepTitle = "Connect" };
        var startedOver = Fresh with { Outage = new("abandoned", [], [], DowntimeSeconds: 200), Feedback = new("There is no Service.") };

        var lines = BoardCsv.Compose(new([Row("a", unstarted), Row("b", startedOver)]), CsvStyle.Script).Split("\r\n");

        Assert.Equal(
            ["a,true,Not started,,,,0,0,,,,,,,,,,,,,,", "b,true,Fail over,abandoned,,,0,0,,,,,,,,,,,,,,There is no Service."], lines[1..3]);
    }

    [Theory]
    [InlineData(true, 301, "a,true,Old lab,,,,,,,", 0)]
    [InlineData(false, 301, "a,false,Old lab,,,,,,,", 0)]
    [InlineData(true, 299, "a,true,Done,repaired,90,,1,2,", 1)]
    [InlineData(false, 299, "a,false,Done,repaired,90,,1,2,", 1)]
    public void Results_AfterAFailedForget_CountEverywhereOrNowhere(bool isReachable, int age, string csv, int counted)
    {
        var progress = Fresh with
        {
            Team = "a",
            Step = "done",
            StepTitle = "Done",
            CreatedAt = Fresh.At.AddSeconds(-age),
            Outage = new("repaired", [new("Down", 0, 90)], [], DowntimeSeconds: 90),
            Drills = [new("repaired", 2, 6, 125)],
            Predictions = [new("pods", Observed: "timesOut")],
        };
        var row = new BoardRow("a", new("https://lab.example/"), new(Now, progress, isReachable ? null : Silent), Now)
        {
            ForgetRequestedAt = Now.AddMinutes(-5),
        };

        var board = new BoardView([row]);

        Assert.StartsWith(csv, BoardCsv.Compose(board, CsvStyle.Script).Split("\r\n")[1], StringComparison.Ordinal);
        bool[] places = [row.ShowsOutage, row.Results is not "", board.Headline.StartsWith('1'), board.Debrief.Tallies[0].Decided == 1];
        Assert.Equal(Enumerable.Repeat(counted == 1, 4), places);
    }

    [Theory]
    [InlineData(301, "Running", "Starting over.", 0)]
    [InlineData(301, "Failed", "Forget everything failed, so this is still the old lab. Last seen", 0)]
    [InlineData(299, "Failed", "Last seen", 1)]
    public void Lab_ThatIsOffFiveMinutesAfterAForget_CountsOnlyIfItWasMadeSince(int age, string status, string note, int counted)
    {
        var progress = Fresh with { Team = "a", CreatedAt = Fresh.At.AddSeconds(10 - age), Outage = new("repaired", [], []) };

        var row = new BoardRow("a", new("https://lab.example/"), new(Now.AddSeconds(-10), progress, Silent), Now)
        {
            ForgetRequestedAt = Now.AddMinutes(-5),
            StartOver = new(Enum.Parse<StartOverStatus>(status), ""),
        };

        Assert.StartsWith(note, row.Note, StringComparison.Ordinal);
        Assert.StartsWith($"{counted} of 1 team", new BoardView([row]).Headline, StringComparison.Ordinal);
        Assert.Equal(counted == 1, row.ShowsResults);
    }

    [Fact]
    public void Row_OfALabThatIsOff_KeepsTheResultsThatTheHeadlineCounts()
    {
        var done = Fresh with { Outage = new("repaired", [new("Down", 0, 90)], []), Drills = [new("repaired", 0, 6, 125)] };

        var board = new BoardView([Row("a", done, failure: Silent), Row("b", Fresh, failure: Silent)]);

        Assert.Equal(
            [(true, true, "repaired in 2:05"), (false, false, "")],
            board.Teams.Select(row => (row.ShowsResults, row.ShowsOutage, row.Results)));
        Assert.Equal(90, board.ScaleSeconds);
    }

    private static BoardRow Row(
        string name, LabProgress? progress, int pollAge = 0, LabException? failure = null, StartOver? startOver = null)
    {
        var status = new TeamStatus(Now.AddSeconds(-pollAge), progress is null ? null : progress with { Team = name }, failure);
        return new(name, new("https://lab.example/admin"), status, Now) { StartOver = startOver };
    }
}
