using DemoApp.Composition.Board;
using DemoApp.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Composition.Board;

public sealed class BoardViewTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 5, 12, 0, 0, TimeSpan.Zero);

    /// <summary>The lab's clock is an hour ahead of the board's.</summary>
    private static readonly LabProgress Fresh = new(
        "x", Now.AddHours(1), "failOver", "Fail over", Since: Now.AddHours(1), IsWaiting: false, Steps: [], Drills: [], ShopStatus: 504);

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
            Outage = new("repaired", [], ["break", "repair"], DowntimeSeconds: 72.5),
            Drills = [new("workedAround", Hints: 1, Seconds: 125.2), new("givenUp", Hints: 2, Seconds: 61)],
        };
        var board = new BoardView([Row("=1+1", done, pollAge: 40, Silent), Row("Anna, \"Bob\"", Fresh)]);

        Assert.Equal(
            [
                "name,reachable,step,outage,downtimeSeconds,withoutKubectl,drills,hints,drillSummary,message",
                "'=1+1,false,Fail over,repaired,72.5,break repair,2,3,\"worked around in 2:05, 1 hint; given up after 1:01, 2 hints\","
                    + "\"Last seen 0:40 ago, at Fail over. The lab is silent.\"",
                "\"Anna, \"\"Bob\"\"\",true,Fail over,,,,0,0,,",
                "",
            ],
            BoardCsv.Compose(board, CsvStyle.Script).Split("\r\n"));
    }

    private static BoardRow Row(string name, LabProgress progress, int pollAge = 0, LabException? failure = null) =>
        new(name, new("https://lab.example/admin"), new(Now.AddSeconds(-pollAge), progress, failure), Now);
}
