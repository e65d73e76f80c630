using System.ComponentModel;
using System.Security.Claims;
using DemoApp.Auth;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>Tools that change clusters. They call the same engine as <c>/api/v1/operations</c>.</summary>
[ToolAccess(ToolAccess.Presenters)]
internal sealed class OperationTools(OperationEngine engine)
{
    [McpServerTool(Name = "plan_operation", Title = "Plan an operation", ReadOnly = true, OpenWorld = false)]
    [Description("Returns what an operation would do, whether it is allowed now, and why not. Changes nothing.")]
    public async Task<OperationPlan> PlanAsync(OperationRequest operation, ClaimsPrincipal user, CancellationToken ct) =>
        await engine.PlanAsync(operation, ToCaller(user), ct);

    [McpServerTool(Name = "start_operation", Title = "Start an operation",
        ReadOnly = false, Destructive = true, Idempotent = false, OpenWorld = false)]
    [Description("Starts an operation and returns its id at once. Follow it with get_operation.")]
    public async Task<OperationResponse> StartAsync(
        OperationRequest operation, ClaimsPrincipal user, CancellationToken ct,
        [Description("Any text. If you retry a call with the same key, the operation starts only once.")]
        string? idempotencyKey = null) =>
        OperationResponse.From(await engine.StartAsync(operation, ToCaller(user), idempotencyKey, ct));

    [McpServerTool(Name = "cancel_operation", Title = "Cancel an operation",
        ReadOnly = false, Destructive = false, Idempotent = true, OpenWorld = false)]
    [Description("Skips the remaining steps of a running operation. Clusters finish what they have started.")]
    public async Task<OperationResponse> CancelAsync(
        [Description("The operation's id.")] string id, ClaimsPrincipal user, CancellationToken ct) =>
        await engine.CancelAsync(id, ToCaller(user).Name, ct) is { } operation
            ? OperationResponse.From(operation) : throw new OperationRefusedException(OperationRefusal.Unknown(id));

    [McpServerTool(Name = "undo_operation", Title = "Undo an operation",
        ReadOnly = false, Destructive = true, Idempotent = false, OpenWorld = false)]
    [Description("Starts the operation that reverses an earlier one, for example a repair after a break, and returns its id at once. "
        + "If it asks for confirm, use start_operation.")]
    public async Task<OperationResponse> UndoAsync(
        [Description("The id of the operation to reverse.")] string id, ClaimsPrincipal user, CancellationToken ct) =>
        OperationResponse.From(await engine.StartAsync(engine.Inverse(id), ToCaller(user), null, ct, id));

    private static OperationCaller ToCaller(ClaimsPrincipal user) => new(user.Identity?.Name ?? Presenter.AnyName, user.Token());
}
