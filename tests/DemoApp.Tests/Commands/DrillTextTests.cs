using System.Collections.Immutable;
using DemoApp.Commands;
using DemoApp.Features.Drill;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Commands;

/// <summary>Compares what <c>demoapp drill</c> prints after its alert, and its list, with the texts in the folder Output.</summary>
public sealed class DrillTextTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    [Fact]
    public void List_HasEachIncident_WithItsBestTime() =>
        Approved.Check("Output/list.txt", DrillText.List(new Dictionary<int, double> { [3] = 65, [6] = 36 }));

    [Fact]
    public void Terminal_FollowsADrill_ToEachOfItsEnds()
    {
        var setup = new Setup("a", "b", "name", false, []);
        var preparing = new DrillRecord("id", 6, setup, Incidents.Find(6).Script(new(setup, Of(Seen("a"), Seen("b")))), new("id", []));
        var (working, failing) = (Check("b", TimeSpan.Zero, true), Check("a", null, null));
        var running = preparing with { Status = DrillStatus.Running, StartedAt = Start, Conditions = [.. failing, .. working] };
        var fixedDrill = running with { Conditions = [.. Check("a", TimeSpan.Zero, true), .. working] };
        var end = Start.AddSeconds(96);

        string[] lines =
        [
            .. Print("preparing", null, preparing, second: 0),
            .. Print("running", preparing, running, second: 0),
            .. Print("unchanged", running, running, second: 30),
            .. Print("fixed", running, fixedDrill, second: 91),
            .. Print("solved", fixedDrill, fixedDrill.End(DrillStatus.Solved, end), second: 96),
            .. Print("solved with damage", fixedDrill, fixedDrill.End(DrillStatus.Solved, end) with { Damage = ["Keys are gone."] }, 96),
            .. Print("given up", running, running.End(DrillStatus.GivenUp, end), second: 96),
            .. Print("failed", preparing, preparing.End(DrillStatus.Failed, end), second: 96),
        ];

        Approved.Check("Output/changes.txt", string.Join('\n', lines));
    }

    private static ImmutableArray<Condition> Check(string cluster, TimeSpan? write, bool? isReplicated) =>
        new ShopCheck(cluster, true, write, isReplicated) { Databases = ["a", "b"] }.Conditions;

    private static IEnumerable<string> Print(string heading, DrillRecord? shown, DrillRecord drill, int second) =>
        DrillText.Changes(shown, drill, "http://localhost:8080", Start.AddSeconds(second)).Prepend($"# {heading}");
}
