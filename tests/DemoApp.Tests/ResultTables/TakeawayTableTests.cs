using DemoApp.Features.Diagnosis;
using DemoApp.Features.Talk.Guidance;
using Xunit;

namespace DemoApp.Tests.ResultTables;

public sealed class TakeawayTableTests
{
    [Fact]
    public void Ending_AfterEachOutage_IsAsTheTableSays() => Table.Check("takeaways.txt", Describe);

    /// <summary>Gives the times in seconds since the row's start.</summary>
    internal static string? Summarize(Ending? ending)
    {
        if (ending is null)
        {
            return null;
        }

        var (began, ended) = ((ending.BeganAt - Situation.Start).TotalSeconds, (ending.EndedAt - Situation.Start).TotalSeconds);
        return Field.Join(
            $"in {ending.Cluster} from {began} s to {ended} s", Field.If(ending.Downtime, "downtime"),
            Field.If(ending.Recovery, "recovery"), Field.If(ending.Story is not null, $"closes {ending.Story}"), ending.Report);
    }

    private static Field[] Describe(string row)
    {
        var ending = OutageStatus.Find(Situation.Play(row).World).Ending;
        return [new("ending", Summarize(ending) ?? "none"), Field.Lines("takeaways", ending?.Takeaways ?? [])];
    }
}
