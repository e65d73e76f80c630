using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>Each kind has a file in the folder plans. A row is a situation, a bar, and the fields of a request.</summary>
public sealed class PlanTableTests
{
    public static TheoryData<string> Kinds => [.. OperationKinds.All.Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Plan_InEachState_IsAsTheTableSays(string kind) => Table.Check($"plans/{kind}.txt", row => Describe(kind, row));

    /// <summary>On Windows the break's patch is YAML. The tables have the JSON of the other systems.</summary>
    internal static string Prompt(string command) =>
        $"$ {command.Replace("spec: {clusterRecovery: true}", """{"spec":{"clusterRecovery":true}}""", StringComparison.Ordinal)}";

    private static Field[] Describe(string kind, string row)
    {
        var parts = row.Split(" | ");
        var situation = Situation.Play(parts[0]);
        try
        {
            var request = ParseRequest(kind, parts.ElementAtOrDefault(1) ?? "");
            return Describe(request, OperationGuards.Draft(request, situation.World, situation.Stop, situation.IsSynced));
        }
        catch (OperationRefusedException e)
        {
            return [Field.Lines("no plan", Describe(e.Refusal))];
        }
    }

    private static Field[] Describe(OperationRequest request, OperationDraft draft)
    {
        var plan = OperationPlan.Create(request, draft, new([.. draft.Steps.Select(_ => (AccessAnswer?)null)]));
        var reads = from step in draft.Steps.Concat(draft.Starts)
                    from need in step.Needs.Where(need => !need.IsWrite)
                    select $"{step.Lane}: {need}";

        // The table shows each command below its step.
        var certain = plan.Steps.Where(step => step.Role != StepRole.Conditional);
        Assert.Equal(certain.Select(step => step.Command).OfType<string>(), plan.Kubectl);
        return
        [
            plan.Allowed ? new("allowed", "yes") : Field.Lines("refused", Describe(draft.Refusal!)),
            Field.Lines("plan", plan.WillHappen.Select(line => plan.Warnings.Contains(line) ? $"! {line}" : line)),
            Field.Lines("steps", plan.Steps.SelectMany(Describe)),
            Field.List("writes", plan.Writes.Select(write => $"{write.Cluster}: {write.Verb} {write.Resource} {write.Name}".TrimEnd())),
            Field.List("reads", reads.Distinct()),
            Field.List(
                "operation", $"in {string.Join(" and ", draft.Clusters)}", Field.If(draft.StopsTestdb, "stops the database"), draft.Fault,
                Field.If(draft.TimeLimit is not null, $"{draft.TimeLimit?.Then} after {draft.TimeLimit?.After.TotalSeconds} s")),
        ];
    }

    private static string?[] Describe(OperationRefusal refusal) =>
    [
        $"{refusal.Status} {refusal.Title}: {refusal.Detail}",
        Field.If(refusal.Confirm is not null, $"asks for \"{refusal.Confirm}\", because: {refusal.Risk}"),
        Field.If(refusal.Operation is not null, $"links to the operation {refusal.Operation}"),
    ];

    private static string?[] Describe(OperationStepView step) =>
        [$"{step.Name} [{step.Role!.Value.Name()} {step.Id}]", step.Command is null ? null : $"  {Prompt(step.Command)}"];

    /// <summary>Goes through the API's own parser, so that its refusals are in the table too.</summary>
    private static OperationRequest ParseRequest(string kind, string fields)
    {
        var json = new JsonObject { ["kind"] = kind };
        foreach (var field in fields.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(field => field.Split('=', 2)))
        {
            json[field[0]] = field switch
            {
                ["clusters", var names] => JsonSerializer.SerializeToNode(names.Split(',')),
                ["pods" or "nodes" or "incident" or "repeat" or "rehearsal", var literal] => JsonNode.Parse(literal),
                _ => JsonValue.Create(field[1]),
            };
        }
        return json.Deserialize<OperationRequest>()!;
    }
}
