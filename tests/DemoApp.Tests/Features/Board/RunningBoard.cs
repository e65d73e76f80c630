using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Auth;
using DemoApp.Cli.Teams;
using DemoApp.Features.Board;
using DemoApp.Platform.Files;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Board;

/// <summary>The board on a free port.</summary>
internal sealed class RunningBoard(WebApplication app) : IAsyncDisposable
{
    public HttpClient Http { get; } = new() { BaseAddress = new(app.Urls.First()) };

    public string Token => app.Services.GetRequiredService<PresenterKeys>().LinkToken!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static WebApplication Build(TeamEntry[] teams, string? teamsFile, params string[] settings) => BoardHost.Build(
        new(AppFolders.Find(AppContext.BaseDirectory), ["--Urls=http://127.0.0.1:0", .. settings], Room: false),
        teams, TimeProvider.System, teamsFile);

    public static Task<RunningBoard> StartAsync(TeamEntry[] teams, params string[] settings) => StartAsync(Build(teams, null, settings));

    public static async Task<RunningBoard> StartAsync(WebApplication app)
    {
        await app.StartAsync(Ct);
        return new(app);
    }

    /// <summary>Waits until a field of the teams has these values, which are joined by spaces.</summary>
    public Task<JsonArray> WaitForAsync(string expected, Func<JsonNode, JsonNode?> field) => Until.SeenAsync(
        $"the rows with '{expected}'", async () => (await Http.GetFromJsonAsync<JsonNode>("/api/v1/board", Ct))!["teams"]!.AsArray(),
        teams => string.Join(' ', teams.Select(team => field(team!)?.ToString() ?? "-")) == expected);

    public async Task<int> StartOverAsync(string? token, string[] teams, bool forget = false, string? site = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/v1/board/start-over");
        request.Content = JsonContent.Create(new { teams, forget });
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        request.Headers.Add("Sec-Fetch-Site", site ?? "same-origin");
        using var response = await Http.SendAsync(request, Ct);
        return (int)response.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await app.StopAsync();
        await app.DisposeAsync();
    }
}
