using System.Net;
using DemoApp.Features.Reports.Findings;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Findings;

public sealed class FindingQuotaTests
{
    private static readonly IPAddress Classroom = IPAddress.Parse("192.0.2.1");
    private static readonly IPAddress Phone = IPAddress.Parse("192.0.2.2");

    private readonly FindingQuota quota = new();

    [Fact]
    public void Team_ThatRepeatsItself_UsesOnlyItsOwnPlaces()
    {
        Assert.Equal(10, Enumerable.Range(0, 300).Count(_ => quota.TryTake("run", Classroom, "Team 1") is null));

        Assert.NotNull(quota.TryTake("run", Classroom, "TEAM 1"));
        Assert.Null(quota.TryTake("run", Classroom, "Team 2"));
        Assert.Null(quota.TryTake("run", Phone, "Team 1"));
        Assert.Null(quota.TryTake("next run", Classroom, "Team 1"));
    }

    [Fact]
    public void Script_ThatChangesItsName_UsesOnlyThePlacesOfItsAddress()
    {
        Assert.Equal(200, Enumerable.Range(0, 300).Count(n => quota.TryTake("run", Classroom, $"Team {n}") is null));

        Assert.Null(quota.TryTake("run", Phone, "Team 2"));
    }

    [Fact]
    public void Outage_WithTheMaximumOfFindings_RefusesEverybody()
    {
        for (var n = 0; n < FindingQuota.MaxPerRun; n++)
        {
            Assert.Null(quota.TryTake("run", IPAddress.Parse($"192.0.2.{10 + (n % 10)}"), $"Team {n}"));
        }

        Assert.Equal("This outage already has 1000 findings.", quota.TryTake("run", Phone, "Team 1")?.Detail);
    }
}
