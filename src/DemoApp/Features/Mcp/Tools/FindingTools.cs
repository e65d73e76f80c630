using System.ComponentModel;
using DemoApp.Features.Reports.Findings;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>Lets a participant submit a diagnosis of a hidden outage.</summary>
[ToolAccess(ToolAccess.HiddenStoryOnly)]
internal sealed class FindingTools(FindingService findings)
{
    [McpServerTool(Name = "submit_finding", Title = "Submit a finding",
        ReadOnly = false, Destructive = false, Idempotent = false, OpenWorld = false)]
    [Description(
        "Hands in what you hold for the cause of the current outage. Once everything is healthy again, the report compares it "
        + "with what was done.")]
    public FindingReceipt Submit(
        [Description("Name of the cluster where it began.")] string cluster,
        [Description("The cause in one or two sentences, at most 250 characters.")] string cause,
        [Description("Optional: the kind of operation that did it, in the words of the documentation of DemoApp.")] string? kind = null,
        [Description("Your name, to tell your finding from those of others.")] string by = "an assistant") =>
        findings.Take(new(cluster, cause, string.IsNullOrWhiteSpace(kind) ? null : kind, by));
}
