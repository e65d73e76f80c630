using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>
/// Tells the whole story once by the HTTP API while an attendee refreshes the shop, and records the responses. The tests find the lab
/// reset, with one report.
/// </summary>
public sealed class RecordedStory : SharedLab
{
    private Task? recording;

    internal string ReportDirectory { get; } = Directory.CreateTempSubdirectory("demoapp-reports-").FullName;

    /// <summary>The responses to requests that came at the wrong moment, by that moment.</summary>
    internal Dictionary<string, (HttpStatusCode Status, JsonNode Body, Uri? Location)> Refusals { get; } = [];

    /// <summary>The break's operation after its end.</summary>
    internal JsonNode Break { get; private set; } = null!;

    internal string RepairId { get; private set; } = "";

    /// <summary>The status codes that the attendee saw, each once until it changed.</summary>
    internal IReadOnlyList<int> Statuses { get; private set; } = [];

    protected override string[] Settings => [$"--Report:Directory={ReportDirectory}"];

    /// <summary>This story keeps the users' timeouts, so it has a process of its own.</summary>
    private protected override DemoProgram.Starter Start => DemoProgram.Launch;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Directory.Delete(ReportDirectory, recursive: true);
    }

    /// <summary>Tests call this, because a missing tool skips a test but fails a fixture.</summary>
    internal Task RecordOnceAsync() => recording ??= RecordAsync();

    private async Task RecordAsync()
    {
        await Program.ReadyToReportAsync();
        await using var attendee = new PageWatch(Program, "/");
        await AttendeeSeesAsync(200);
        Refusals["repair while healthy"] = await Program.AskAsync(Requests.Repair);

        await using var cordon = await Cordon.CreateAsync(Program);
        var breakId = await Program.BeginAsync(Requests.Break);
        Refusals["break during the break"] = await Program.AskAsync(Requests.Break);
        Refusals["repair during the break"] = await Program.AskAsync(Requests.Repair);
        await AttendeeSeesAsync(500);
        await cordon.LiftAsync();
        await AttendeeSeesAsync(504);
        await Until.SeenAsync("a comparison in which only the own service fails", GetStrategiesAsync, ShowsFailoverGain);

        await Program.DoAsync(Requests.Federate);
        await Program.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb-federated"}""");
        await AttendeeSeesAsync(200);
        Refusals["unfederate while routed"] = await Program.AskAsync("""{"kind":"unfederate"}""");
        Break = await Program.EndedAsync(breakId);
        Refusals["break of the other cluster"] = await Program.AskAsync("""{"kind":"break","clusters":["demo-clusterb"]}""");

        RepairId = await Program.BeginAsync(Requests.Repair);
        await Program.EndedAsync(RepairId);
        await Program.DoAsync(Requests.Reset);
        await Until.SeenAsync(
            "the ended report", () => Program.Http.GetStringAsync("/api/v1/reports"),
            list => JsonNode.Parse(list)!.AsArray() is [{ } report] && report.Status() == "ended");
        Statuses = attendee.Statuses;

        Task AttendeeSeesAsync(int status) => Until.TrueAsync($"a page with {status}", () => attendee.Last == status, attendee.ToString);
    }

    private async Task<JsonArray> GetStrategiesAsync() =>
        JsonNode.Parse(await Program.Http.GetStringAsync("/api/v1/strategies"))!["strategies"]!.AsArray();

    /// <summary>A break starts a comparison: the requests that fail on the own service succeed with a client that knows both sites.</summary>
    private static bool ShowsFailoverGain(JsonArray strategies)
    {
        int Count(string strategy, string field) => (int)strategies.First(entry => $"{entry!["name"]}" == strategy)![field]!;

        return strategies.Count == 4 && Count("testdb", "failed") > 5
            && Count("group", "requests") > 10 && Count("group", "failed") * 5 < Count("group", "requests");
    }
}

/// <summary>Base of the tests that observe the <see cref="RecordedStory"/>.</summary>
public abstract class RecordedStoryTests(RecordedStory story) : IAsyncLifetime
{
    private protected RecordedStory Story => story;

    private protected DemoProgram Lab => story.Program;

    public async ValueTask InitializeAsync() => await story.RecordOnceAsync();

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }
}

[StartsEarly]
[CollectionDefinition]
public sealed class RecordedStoryLab : ICollectionFixture<RecordedStory>;
