using DemoApp.Features.Mcp.Tools;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Mcp;

[CiTier]
public sealed class ReportToolTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Fact]
    public async Task Report_OfANewerFormat_IsRefusedWithThatReason()
    {
        const string Id = "20200102-030405-b";
        var folder = Directory.CreateDirectory(program.Services.GetRequiredService<ReportOptions>().Directory);
        await File.WriteAllTextAsync(
            Path.Combine(folder.FullName, $"report-{Id}.json"), $$"""{"format":99,"id":"{{Id}}"}""", TestContext.Current.CancellationToken);
        await using var assistant = await Assistant.ConnectAsync(program);

        var (isRefused, text) = await assistant.AskAsync("get_report", new { id = Id });

        Assert.True(isRefused);
        Assert.StartsWith($"Report {Id} has format 99, written by a newer DemoApp", text, StringComparison.Ordinal);
        Assert.Empty(program.Errors);
    }

    [Fact]
    public void Timeline_SumsTheRequests_AndHasTheWorstLatencyAndTheLastLag()
    {
        var (seconds, now) = (new SecondLog(), TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
        seconds.Add(new(now - 3, [new(new(10, 1, 0, 0, 0), 1, 20, LagMs: 700, null), default]));
        seconds.Add(new(now - 2, [new(new(20, 0, 2, 3, 0), 1, 90, LagMs: 900, null), default]));
        seconds.Add(new(now - 1, [new(new(30, 0, 0, 0, 4), 1, 40, LagMs: 5, null), default]));

        var timeline = ActivatorUtilities.CreateInstance<TimelineDigest>(program.Services, seconds).Summarize(15, hideCause: false);

        Assert.Equal(new("demo-clustera", 70, 60, 1, 2, 3, 4, SlowestMs: 90, ReplicationLagMs: 5), timeline.Requests[0]);
    }
}
