using System.Net.Http.Json;
using DemoApp.Features.Reports;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

/// <summary>A file takes the place of the reports' folder, and no report is in memory.</summary>
public sealed class UnreadableStoreTests : IClassFixture<RunningApplication>, IDisposable
{
    private const string Id = "20260102-030405-demo-clustera";
    private const string Why = "The saved reports cannot be read";

    private readonly RunningApplication program;
    private readonly HttpClient client;

    public UnreadableStoreTests(RunningApplication program)
    {
        (this.program, client) = (program, program.Client());
        File.WriteAllText(program.Services.GetRequiredService<ReportOptions>().Directory, "");
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/api/v1/reports", 503, Why)]
    [InlineData("/api/v1/report", 503, Why)]
    [InlineData($"/api/v1/reports/{Id}", 503, Why)]
    [InlineData($"/api/v1/reports/{Id}/download?format=xlsx", 503, Why)]
    [InlineData("/report", 503, Why)]
    [InlineData($"/report/{Id}", 503, Why)]
    [InlineData("/replay", 200, "/recordings/story.json")]
    public async Task Call_WithNothingElseToReturn_Answers503(string path, int status, string text)
    {
        using var response = await client.GetAsync(new Uri(path, UriKind.Relative), Ct);

        Assert.Equal(status, (int)response.StatusCode);
        Assert.Equal(path.StartsWith("/api/", StringComparison.Ordinal), response.Headers.RetryAfter is not null);
        Assert.Contains(text, await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.Empty(program.Errors);
    }

    [Theory]
    [InlineData("list_reports", null)]
    [InlineData("get_report", null)]
    [InlineData("get_report", Id)]
    public async Task Tool_OfAnAssistant_ReturnsAnError(string name, string? id)
    {
        client.DefaultRequestHeaders.Add("Accept", "application/json, text/event-stream");
        var call = new { jsonrpc = "2.0", id = 1, method = "tools/call", @params = new { name, arguments = new { id } } };

        using var response = await client.PostAsJsonAsync(new Uri("/mcp", UriKind.Relative), call, Ct);

        var body = await response.Content.ReadAsStringAsync(Ct);
        Assert.Contains(Why, body, StringComparison.Ordinal);
        Assert.Contains("\"isError\":true", body, StringComparison.Ordinal);
    }

    public void Dispose() => client.Dispose();
}
