using System.Collections.Immutable;
using System.ComponentModel;
using DemoApp.Features.Operations;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>What was done, and how far it is.</summary>
[ToolsFor(ToolAudience.WhoMayKnow)]
internal sealed class HistoryTools(OperationLog operations, TimeProvider time)
{
    private const int MostSeconds = 50;

    /// <summary>Anyone may wait. Beyond these the answer comes at once.</summary>
    private const int MostWaiting = 200;
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(200);
    private static int waiting;

    [McpServerTool(Name = "list_operations", Title = "Operations", ReadOnly = true, OpenWorld = false)]
    [Description("Lists the latest operations that somebody started here, newest first. An outage that was caused in another way is not among them.")]
    public ImmutableArray<OperationResponse> Operations([Description("How many at most.")] int most = 10) =>
        [.. operations.Current.Take(Math.Max(1, most)).Select(OperationResponse.Of)];

    [McpServerTool(Name = "get_operation", Title = "Operation", ReadOnly = true, OpenWorld = false)]
    [Description("Returns an operation with its steps. Can wait until it is over.")]
    public async Task<OperationResponse> OperationAsync(
        [Description("Id of the operation.")] string id,
        [Description("If it is still running, wait up to this many seconds for its end, at most 50.")] int waitSeconds = 0,
        CancellationToken ct = default)
    {
        var patience = TimeSpan.FromSeconds(Math.Clamp(waitSeconds, 0, MostSeconds));
        try
        {
            return await EndAsync(id, Interlocked.Increment(ref waiting) <= MostWaiting ? patience : TimeSpan.Zero, ct);
        }
        finally
        {
            Interlocked.Decrement(ref waiting);
        }
    }

    /// <returns>As it is at its end, or when the patience is.</returns>
    private async Task<OperationResponse> EndAsync(string id, TimeSpan patience, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        while (true)
        {
            var view = operations.Find(id) ?? throw new OperationRefusedException(OperationRefusal.Unknown(id));
            if (!view.IsRunning || time.GetElapsedTime(began) >= patience)
            {
                return OperationResponse.Of(view);
            }
            await Task.Delay(LookEvery, time, ct);
        }
    }
}
