using DemoApp.Features.Drill;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

public sealed class IncidentTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Incident_WhoseAlertSays504_IsNotInPlaceWhileTheShopReturns500(int number)
    {
        var world = Worlds.Of(Worlds.Seen("a"), Worlds.Seen("b")) with { IsLab = true };
        var (incident, scene) = (Incidents.Find(number), new Scene(new("a", "b", "name", IsSlow: false, []), world));
        var lastStep = incident.Steps(scene).Last();

        Assert.EndsWith("504.", incident.Script(scene).Symptom, StringComparison.Ordinal);
        Assert.Equal((false, true), (IsOver(TestdbStatus.Refused), IsOver(TestdbStatus.Silent)));

        bool IsOver(TestdbStatus shop) => lastStep.Check!(world with { Routes = [world.Route("a") with { Status = shop }] }, false).Over;
    }
}
