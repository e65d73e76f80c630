using System.Text.Json;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds.Faults;

/// <summary>A state is a row of <see cref="Situation"/>.</summary>
public sealed class ForeignFaultsTests
{
    private const string Faults = "real fault=slow fault=slow foreign=theirs";
    private const string Theirs = "the fault networkchaos/theirs in a, which DemoApp did not create";

    [Theory]
    [InlineData("unlabelled", """{"kind":"reset"}""", "a")]
    [InlineData("unlabelled", """{"kind":"reset","confirm":"b"}""", "a")]
    [InlineData("unlabelled", """{"kind":"reset","confirm":"a"}""", null)]
    [InlineData("b.unlabelled", """{"kind":"reset"}""", null)]
    [InlineData("unlabelled", """{"kind":"endFault","cluster":"a"}""", "a")]
    [InlineData("unlabelled", """{"kind":"endFault","cluster":"a","fault":"slow"}""", "a")]
    [InlineData("unlabelled", """{"kind":"endFault","cluster":"a","confirm":"a"}""", null)]
    [InlineData("unlabelled", """{"kind":"endFault","cluster":"a","fault":"theirs"}""", null)]
    [InlineData("unlabelled", """{"kind":"endFault","cluster":"a","fault":"testdb-slow"}""", null)]
    [InlineData("b.unlabelled", """{"kind":"endFault","cluster":"a"}""", null)]
    public void Deletion_NeedsTheLabel_TheClustersName_OrTheExperimentsName(string label, string json, string? asked)
    {
        var refusal = Draft(Parse(json), Situation.Play($"{Faults} {label}").World).Refusal;

        Assert.Equal((asked, asked is not null), (refusal?.Confirm, refusal is not null));
    }

    [Theory]
    [InlineData("""{"kind":"reset","confirm":"a"}""", $"Reset in 1 s. Deleted {Theirs}.")]
    [InlineData("""{"kind":"endFault","cluster":"a","fault":"theirs"}""", $"Fault ended in 1 s. Deleted {Theirs}.")]
    [InlineData("""{"kind":"endFault","cluster":"a","fault":"testdb-slow"}""", "Fault ended in 1 s.")]
    public void Result_NamesWhatWasNotDemoApps(string json, string result) =>
        Assert.Equal(result, Succeed(Parse(json), Situation.Play($"{Faults} unlabelled").World).Result);

    [Theory]
    [InlineData("b", "networkchaos/testdb-slow", $"Left unchanged: {Theirs}.")]
    [InlineData(null, "networkchaos/testdb-slow", $"Left unchanged: {Theirs}.")]
    [InlineData("a", "networkchaos/testdb-slow networkchaos/theirs", $"Deleted {Theirs}.")]
    public void Story_DeletesItOnlyInTheClusterThatWasConfirmed(string? typed, string deleted, string sentence)
    {
        var world = Situation.Play($"{Faults} unlabelled").World;
        var story = StorySettings.From(new StoryRequest(typed ?? "b", Confirm: typed), world);
        var reset = StoryScript.Look(Act.Reset, story, world, started: null, world.Now).Request!;

        var operation = Succeed(reset, world);

        Assert.Null(Draft(reset, world).Refusal);
        Assert.Equal($"kubectl --context a -n redis delete {deleted}", operation.Kubectl);
        Assert.Equal($"Reset in 1 s. {sentence}", operation.Result);
    }

    [Fact]
    public void Reset_ThatFailsLater_StillNamesWhatItDeleted()
    {
        var world = Situation.Play($"{Faults} unlabelled").World;

        var failed = Begin(new ResetRequest("a"), world)
            .WithProgress(1, StepStatus.Failed, StepProgress.Failed("no quorum"))
            .End(OperationStatus.Failed, why: "", world.Now, seconds: 1);

        Assert.Equal($"Failed: no quorum. Deleted {Theirs}. Fix that, then reset again.", failed.Result);
    }

    private static OperationRequest Parse(string json) => JsonSerializer.Deserialize<OperationRequest>(json)!;

    private static OperationDraft Draft(OperationRequest request, ObservedState world) => OperationGuards.Draft(request, world, stop: null);

    private static Operation Succeed(OperationRequest request, ObservedState world) =>
        Begin(request, world).End(OperationStatus.Succeeded, why: "", world.Now, seconds: 1);

    /// <summary>Returns the operation after its first step, which deletes the faults in a.</summary>
    private static Operation Begin(OperationRequest request, ObservedState world) =>
        Draft(request, world).Begin("1", request.Kind, "anna", undoes: null, world.Now)
            .WithProgress(0, StepStatus.Succeeded, StepProgress.Accepted);
}
