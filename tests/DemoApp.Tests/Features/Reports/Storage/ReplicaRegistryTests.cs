using DemoApp.Features.Audience;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

public sealed class ReplicaRegistryTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private readonly TestClock clock = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Room_HasTheAttendeesOfAnotherReplica_UntilThatStops()
    {
        var (first, audience) = CreateReplica("anna", "ben");
        var (second, _) = CreateReplica("ben", "carla", "dan");

        await second.PublishAsync([], hasStopped: false, Ct);
        await Until.SeenAsync("the whole room", CountAsync, attendees => attendees == 4);

        await second.PublishAsync([], hasStopped: true, Ct);
        await Until.SeenAsync("the first replica's attendees", CountAsync, attendees => attendees == 2);

        async Task<int> CountAsync()
        {
            await first.PublishAsync([], hasStopped: false, Ct);
            return audience.Room.Attendees;
        }
    }

    private (ReplicaRegistry Registry, AudienceView Audience) CreateReplica(params string[] attendees)
    {
        var roster = new AttendeeRoster(new(), clock);
        foreach (var id in attendees)
        {
            roster.Meet(id).Answered(Outcome.Ok, "demo-clustera", clock.GetUtcNow());
        }

        var audience = new AudienceView(roster, clock);
        var options = new ReportOptions { Keep = KeepReports.ConfigMap };
        return (ActivatorUtilities.CreateInstance<ReplicaRegistry>(program.Services, audience, options, clock), audience);
    }
}
