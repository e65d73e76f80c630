using System.Collections.Immutable;
using System.ComponentModel;
using System.Security.Claims;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Storage;
using DemoApp.Redis.Applications;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>Read-only tools that everyone may call.</summary>
internal sealed class StatusTools(
    ClusterViews clusters, ApplicationRegistry applications, TimelineDigest timeline, ReportShelf reports, HiddenStory story)
{
    [McpServerTool(Name = "get_clusters", Title = "Clusters", ReadOnly = true, OpenWorld = false)]
    [Description(
        "Returns each cluster as it is now: whether its database testdb answers, whether its shop page works and through which "
        + "service, the state of its Redis Enterprise cluster, and its pods.")]
    public ImmutableArray<ClusterResponse> Clusters() => [.. clusters.Current.Select(ClusterResponse.From)];

    [McpServerTool(Name = "get_timeline", Title = "Timeline", ReadOnly = true, OpenWorld = false)]
    [Description(
        "Returns what happened, oldest first, and what the requests to each shop page got in that time: 200 (fine), 500 (testdb "
        + "refuses), 504 (testdb is silent). Without visitors there are no requests.")]
    public TimelineDigest.Response Timeline([Description("How far back, 1 to 120.")] int minutes = 15, ClaimsPrincipal? user = null) =>
        timeline.Summarize(minutes, story.IsFrom(user));

    [McpServerTool(Name = "get_report", Title = "Report of an outage", ReadOnly = true, OpenWorld = false)]
    [Description(
        "Returns the report of an outage as Markdown: how long until it was noticed, failed over and repaired, failed requests, "
        + "lost writes, and every event.")]
    public async Task<string> ReportAsync(
        [Description("Id from list_reports. Without it: the outage that is going on, or the last one.")] string id = "",
        ClaimsPrincipal? user = null, CancellationToken ct = default)
    {
        var store = reports.For(user, story);
        var report = id.Length == 0 ? await store.CurrentAsync(ct) : await store.FindAsync(id, ct);
        return report is not null ? MarkdownReport.Of(report)
            : id.Length == 0 ? "There was no outage yet. The report starts with the first one."
            : throw new ArgumentException($"There is no report {id}. list_reports names those that are kept.");
    }

    [McpServerTool(Name = "list_reports", Title = "Reports", ReadOnly = true, OpenWorld = false)]
    [Description("Lists the outages that are over and whose reports are kept, newest first.")]
    public async Task<ImmutableArray<ReportSummary>> ReportsAsync(ClaimsPrincipal? user = null, CancellationToken ct = default) =>
        await reports.For(user, story).ListAsync(ct);

    [McpServerTool(Name = "get_applications", Title = "Applications", ReadOnly = true, OpenWorld = false)]
    [Description(
        "Returns the applications that are connected to each testdb: their connections, commands per second, and how many "
        + "seconds after the last outage they were back.")]
    public ImmutableArray<ApplicationView> Applications() => [.. applications.Current.Select(ApplicationView.Of)];
}
