using System.ComponentModel;
using DemoApp.Features.Drill;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>Lets an assistant follow a drill.</summary>
internal sealed class DrillTools(DrillService drills)
{
    [McpServerTool(Name = "get_drill", Title = "Drill", ReadOnly = true, OpenWorld = false)]
    [Description(
        "Returns the running or last drill: its status, the symptom, the conditions that solve it, the clock and the hints taken. "
        + "Once it is over, also its debrief: the cause, the outcome, what was changed and the shortest fix. "
        + "These tools show only symptoms: diagnosing and fixing the incident takes kubectl.")]
    public DrillView Drill() => drills.Current;
}
