using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Live;
using DemoApp.Features.Operations.Model;
using DemoApp.Redis;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Live;

[CiTier]
public sealed class ObservationStreamTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Running", false)]
    [InlineData("Error", true)]
    public void Rec_ThatGotOlder_HasChangedOnlyIfAnotherCellHas(string state, bool hasChanged)
    {
        var before = program.Services.GetRequiredService<ClusterViews>().Current[0] with { RecTable = new(["STATE", "AGE"], [["Running", "5s"]]) };
        var after = before with { RecTable = before.RecTable with { Rows = [[state, "7s"]] } };

        Assert.Equal(hasChanged, new ClusterChange(before, after).IsVisible());
    }

    [Fact]
    public void FederatedEndpoint_WithAnotherLatency_HasNotChanged()
    {
        var endpoint = new EndpointView("10.0.0.1:11069", "a-0", Ready: true, TestdbStatus.Serving, LatencyMs: 1, null);
        var before = program.Services.GetRequiredService<ClusterViews>().Current[0] with { Federated = [endpoint] };

        Assert.False(IsVisible(endpoint with { LatencyMs = 2 }));
        Assert.True(IsVisible(endpoint with { Status = TestdbStatus.Silent }));

        bool IsVisible(EndpointView next) => new ClusterChange(before, before with { Federated = [next] }).IsVisible();
    }

    [Fact]
    public async Task Drill_IsObservedInOrder_AndMovesAttendeesToTheFeedWithoutItsCause()
    {
        var observations = new ConcurrentQueue<Observation>();
        program.Services.GetRequiredService<ObservationStream>().Subscribe(observations.Enqueue);
        using var attendee = program.Client();
        using var presenter = program.Client(presenter: true);
        using var feed = new StreamReader(await attendee.GetStreamAsync("/api/v1/live/stream", Ct));
        await feed.ReadLineAsync(Ct);

        await Until.SeenAsync(
            "a drill", () => presenter.PostAsJsonAsync("/api/v1/operations", new { kind = "drill", incident = 3 }, Ct),
            response => response.IsSuccessStatusCode);

        var started = observations.OfType<OperationChanged>().First();
        Assert.Equal((OperationStatus.Running, null), (started.Operation.Status, started.PreviousStatus));
        Assert.DoesNotContain(started.Operation.Id, await feed.ReadToEndAsync(Ct).WaitAsync(Until.Timeout, Ct));
        var snapshot = (await attendee.GetFromJsonAsync<JsonNode>("/api/v1/live", Ct))!;
        Assert.Equal((true, 0), ((bool)snapshot["causeHidden"]!, snapshot["operations"]!.AsArray().Count));

        var changes = await Until.SeenAsync(
            "the incident", () => Task.FromResult(observations.OfType<ClustersChanged>().SelectMany(item => item.Changes).ToArray()),
            seen => seen.Any(change => change.After.Health == Health.Broken || !change.After.Faults.IsEmpty));
        Assert.All(changes, change => Assert.True(change.IsVisible()));
    }
}
