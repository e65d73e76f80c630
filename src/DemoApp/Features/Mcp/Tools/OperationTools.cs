using System.ComponentModel;
using System.Security.Claims;
using DemoApp.Auth;
using DemoApp.Features.Operations;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp.Tools;

/// <summary>Tools that change clusters. They call the same engine as <c>/api/v1/operations</c>.</summary>
[ToolAccess(ToolAccess.Presenters)]
internal sealed class OperationTools(OperationEngine engine)
{
    private const string Kinds = """
        Kinds of operations:
        break (clusters): an outage. All database pods of a cluster are deleted and come back within a minute, but testdb stays down until a repair.
        repair (cluster): recovers testdb of a broken cluster, with its data. Possible once the break has succeeded.
        federate (clusters): puts the databases of all clusters behind the service testdb-federated, and sends the pages of these clusters through it. Pages work again although their own testdb is down.
        unfederate (clusters): the reverse of federate.
        route (service, cluster): sends the page of one cluster, or of all, through a service.
        killPods (cluster, pods): deletes database pods at once. The cluster replaces them; if all were deleted, testdb stays down.
        scale (cluster, nodes): changes the number of database nodes.
        story (cluster): plays the whole demonstration by itself, from the break to the reset. Takes some minutes.
        reset: heals everything and returns to the start, from any state.
        """;

    [McpServerTool(Name = "plan_operation", Title = "Plan an operation", ReadOnly = true, OpenWorld = false)]
    [Description("Returns what an operation would do, whether it is allowed now, and why not. Changes nothing.\n\n" + Kinds)]
    public async Task<OperationPlan> PlanAsync(OperationRequest operation, ClaimsPrincipal user, CancellationToken ct) =>
        await engine.PlanAsync(operation, ToCaller(user), ct);

    [McpServerTool(Name = "start_operation", Title = "Start an operation",
        ReadOnly = false, Destructive = true, Idempotent = false, OpenWorld = false)]
    [Description("Starts an operation and returns its id at once. Follow it with get_operation.\n\n" + Kinds)]
    public async Task<OperationResponse> StartAsync(
        OperationRequest operation, ClaimsPrincipal user, CancellationToken ct,
        [Description(
            "Any text. If you are not sure that a call has arrived, repeat it with the same text: the operation then starts only "
            + "once.")]
        string? idempotencyKey = null) =>
        OperationResponse.From(
            await engine.StartAsync(operation, ToCaller(user), string.IsNullOrEmpty(idempotencyKey) ? null : idempotencyKey, ct));

    [McpServerTool(Name = "cancel_operation", Title = "Cancel an operation",
        ReadOnly = false, Destructive = false, Idempotent = true, OpenWorld = false)]
    [Description("Skips the remaining steps of a running operation. What a cluster has begun continues.")]
    public async Task<OperationResponse> CancelAsync(
        [Description("Id of the operation.")] string id, ClaimsPrincipal user, CancellationToken ct) =>
        await engine.CancelAsync(id, ToCaller(user).Name, ct) is { } view
            ? OperationResponse.From(view) : throw new OperationRefusedException(OperationRefusal.Unknown(id));

    [McpServerTool(Name = "undo_operation", Title = "Undo an operation",
        ReadOnly = false, Destructive = true, Idempotent = false, OpenWorld = false)]
    [Description("Starts the operation that reverses an earlier one, for example a repair after a break, and returns its id at once.")]
    public async Task<OperationResponse> UndoAsync(
        [Description("Id of the operation to reverse.")] string id, ClaimsPrincipal user, CancellationToken ct) =>
        OperationResponse.From(await engine.StartAsync(engine.Inverse(id), ToCaller(user), null, ct, id));

    private static OperationCaller ToCaller(ClaimsPrincipal user) => new(user.Identity?.Name ?? Presenter.AnyName, user.Token());
}
