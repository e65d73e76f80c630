using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class WholePlanTests
{
    [Fact]
    public void Plan_OfADraftWithEachKindOfStep_HasEachFieldFromItsSource()
    {
        var (patch, delete) = (new AccessNeed("patch", "apps", "deployments", "web"), new AccessNeed("delete", "", "pods", "rec-0"));
        var write = new OperationStep("a", "write", "a: write", "kubectl patch") { Needs = [patch], Act = Accept };
        var idle = new OperationStep("b", "idle", "b: nothing to do", "kubectl delete") { Needs = [delete], Act = Accept, IsIdle = true };
        var wait = new OperationStep("c", "wait", "c: wait", "kubectl wait");
        var later = new OperationStep("d", "later", "d: later") { Needs = [new("create", "", "pods", "rec-1", "exec")], Act = Accept };
        var refusal = OperationRefusal.Unconfirmed([new("Last cluster", "a", "No other cluster serves.", "break it")], typed: null);
        var draft = new OperationDraft(["a"], [write, idle, wait], ["The pods restart.", PlanLine.Warning("It takes a minute.")], refusal)
        {
            Starts = [later],
        };
        var (request, unknown) = (new BreakRequest(["a"]), new AccessAnswer(patch, "a", "redis", Allowed: null, "The review timed out."));

        var plan = OperationPlan.Create(request, draft, new([unknown, null, null]));

        Assert.Equivalent(
            new OperationPlan(
                request.Kind, request, Allowed: false,
                Reasons: ["""No other cluster serves. To break it, confirm with its name ("confirm": "a")."""],
                WillHappen: ["The pods restart.", "Warning: It takes a minute."],
                Kubectl: ["kubectl patch", "kubectl wait"],
                Steps:
                [
                    new("a: write", StepStatus.Pending, null, "kubectl patch", unknown.Sentence) { Id = "a/write", Role = StepRole.Write },
                    new("c: wait", StepStatus.Pending, null, "kubectl wait") { Id = "c/wait", Role = StepRole.Wait },
                ],
                Confirm: "a", Risk: "No other cluster serves.",
                Warnings: ["Warning: It takes a minute."],
                Writes: [new("a", "patch", "deployments", "web"), new("d", "create", "pods/exec", "rec-1")],
                UnknownRights: ["The review timed out."]),
            plan, strict: true);
    }

    private static Task<StepProgress> Accept(StepContext context, CancellationToken ct) => Task.FromResult(StepProgress.Accepted);
}
