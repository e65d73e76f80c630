using DemoApp.Features.Diagnosis;
using Xunit;

namespace DemoApp.Tests.Features.Diagnosis;

/// <summary>Each incident here begins at second 10, and ends at second 20.</summary>
public sealed class EndingTests
{
    [Theory]
    [InlineData("2", "Reroute", 11, 15, "Recovered")]
    [InlineData("2", "Reroute", 11, 20, "Healthy")]
    [InlineData("2", "Reroute", 11, null, "Healthy")]
    [InlineData("2", "Reset", 11, 25, "Healthy")]
    [InlineData("2", "Heal", 11, 25, "Recovered")]
    [InlineData("flag silent", "Reset", 5, 6, "Repaired")]
    [InlineData("flag silent", "Reset", 15, 16, "Healthy")]
    [InlineData("flag", "Repair", 15, 16, "Healthy")]
    public void Phase_AfterAnIncident_DependsOnTheOperations(string words, string intent, int started, int? finished, string expected)
    {
        var operation = new Intervention(Enum.Parse<Intent>(intent), ["a"], At(started), finished is { } end ? At(end) : null);

        Assert.Equal(expected, $"{OutageState.Find([After(words)], [operation], At(30)).Phase}");
    }

    [Theory]
    [InlineData(50, "Recovered")]
    [InlineData(51, "Healthy")]
    public void Phase_AfterALostPod_IsRecoveredForThirtySeconds(int now, string expected) =>
        Assert.Equal(expected, $"{OutageState.Find([After("2")], [], At(now)).Phase}");

    [Theory]
    [InlineData("Repair", "a", 15, true)]
    [InlineData("Heal", "a", 10, true)]
    [InlineData("Heal", "a", 20, true)]
    [InlineData("Reset", "a", 15, true)]
    [InlineData("Reroute", "a", 15, false)]
    [InlineData("Repair", "b", 15, false)]
    [InlineData("Repair", "a", 9, false)]
    [InlineData("Repair", "a", 21, false)]
    public void Incident_ThatIsNoFailure_HasAnEndingOnlyAfterARemedy(string intent, string cluster, int started, bool hasEnding)
    {
        var operation = new Intervention(Enum.Parse<Intent>(intent), [cluster], At(started), At(25));

        Assert.Equal(hasEnding, OutageState.Find([After("Error")], [operation], At(30)).Ending is not null);
    }

    [Theory]
    [InlineData("2", 19, false)]
    [InlineData("2", 20, true)]
    [InlineData("Error", 19, true)]
    public void Ending_HoldsUnlessAFailureEndedLater(string words, int since, bool holds) =>
        Assert.Equal(holds, Ending.Holds(At(since), [After(words)], [], At(30)));

    [Fact]
    public void Ending_DoesNotHoldDuringAFailure()
    {
        var failing = ClusterDiagnosis.Next(After("ok"), Facts.Parse("2"), At(25));

        Assert.False(Ending.Holds(At(20), [failing], [], At(30)));
    }

    private static DateTimeOffset At(int second) => DateTimeOffset.UnixEpoch.AddSeconds(second);

    private static ClusterDiagnosis After(string words)
    {
        var healthy = ClusterDiagnosis.Next(null, Facts.Parse("ok"), At(0));
        var failing = ClusterDiagnosis.Next(healthy, Facts.Parse(words), At(10));
        return ClusterDiagnosis.Next(failing, Facts.Parse("ok"), At(20));
    }
}
