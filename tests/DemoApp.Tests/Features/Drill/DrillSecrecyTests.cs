using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.Tests.Auth.Access;
using DemoApp.Tests.Features.Mcp;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

/// <summary>A team that reads everything that needs no sign-in still has to ask for kubectl's output.</summary>
[CiTier]
public sealed class DrillSecrecyTests : IAsyncLifetime
{
    private static readonly string[] Tools = ["get_clusters", "get_timeline", "get_report", "get_drill"];

    private readonly RunningApplication program = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    /// <param name="cause">Matches what gives the incident away.</param>
    /// <param name="source">Where the presenter reads it.</param>
    [Theory]
    [InlineData(1, "RecoveryReset|Recovering|Initializing|\"(recovery|inRecovery|isRecoveryRequested)\":true", "/api/v1/report")]
    [InlineData(6, "memory is full|OOM", "/api/v1/clusters")]
    public async Task Cause_DuringADrill_IsInNoPublicResponse(int incident, string cause, string source)
    {
        using HttpClient presenter = program.Client(presenter: true), team = program.Client();
        await Until.SeenAsync("a healthy lab", () => ReadAsync(team, "/api/v1/report"),
            text => text.Contains("All clusters are healthy", StringComparison.Ordinal));
        using var started = await Until.SeenAsync(
            "the drill's start", () => presenter.PostAsJsonAsync("/api/v1/operations", new { kind = "drill", incident }, Ct),
            response => response.IsSuccessStatusCode);
        await Until.SeenAsync(
            "the alert", () => team.GetFromJsonAsync<JsonNode>("/api/v1/drill", Ct), drill => $"{drill!["status"]}" == "running");
        await Until.SeenAsync("the cause", () => ReadAsync(presenter, source), text => Regex.IsMatch(text, cause));
        await Until.SeenAsync("the report", () => ReadAsync(team, "/api/v1/report"),
            text => text.Contains("is not healthy", StringComparison.Ordinal));

        await using var assistant = await Assistant.ConnectAsync(program);
        var paths = AccessTable.Rows.Where(row => row.Method == "GET").Select(row => row.Address)
            .Where(path => !path.StartsWith("/swagger", StringComparison.Ordinal)).Append("/sites/demo-clusterb");
        await Assert.AllAsync(paths, async path => Assert.Empty(Find(await ReadAsync(team, path))));
        await Assert.AllAsync(Tools, async tool => Assert.Empty(Find((await assistant.AskAsync(tool)).Text)));

        IEnumerable<string> Find(string text) => Regex.Matches(text, $".{{0,40}}({cause})").Select(match => match.Value);
    }

    /// <summary>Returns nothing for a stream, whose snapshot is that of /api/v1/live.</summary>
    private static async Task<string> ReadAsync(HttpClient client, string path)
    {
        using var response = await client.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Ct);
        return response.Content.Headers.ContentType?.MediaType == "text/event-stream" ? "" : await response.Content.ReadAsStringAsync(Ct);
    }
}
