using System.Text.Json;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>A reset that recovers a real cluster deletes its pods, as a break does. A state is a row of <see cref="Situation"/>.</summary>
public sealed class ResetConfirmationTests
{
    private const string InGrace = "real ready=1 refused";
    private const string Lost = $"{InGrace}, after=200 ready=1 refused";
    private const string LostWithSessions = $"{Lost} hosts-cache=sessions";
    private const string BothLost = "real all.state=Error all.ready=0 all.refused all.hosts-cache=sessions";

    [Theory]
    [InlineData(LostWithSessions, null, "a")]
    [InlineData(LostWithSessions, "b", "a")]
    [InlineData(LostWithSessions, "a", null)]
    [InlineData($"{InGrace} hosts-cache=sessions", null, "a")]
    [InlineData($"{Lost} no-persistence standalone", null, "a")]
    [InlineData(BothLost, "a", "b")]
    [InlineData(BothLost, "b", null)]
    [InlineData(Lost, null, null)]
    [InlineData($"{LostWithSessions} no-volumes", null, null)]
    [InlineData("real hosts-cache=sessions", null, null)]
    [InlineData("real recovering, silent hosts-cache=sessions", null, null)]
    [InlineData("state=Error ready=0 refused hosts-cache=sessions", null, null)]
    public void Reset_AsksForAName_OnlyIfItsRecoveryCanLoseRealData(string row, string? typed, string? asked) =>
        Assert.Equal(asked, Request(typed).Draft(Play(row)).Refusal?.Confirm);

    [Theory]
    [InlineData(null)]
    [InlineData("b")]
    public async Task Recovery_WhoseRiskAppearsWhileTheResetRuns_FailsAndSaysHowToConfirm(string? typed)
    {
        var draft = Request(typed).Draft(Play(InGrace));
        var progress = await RecoverAsync(draft, LostWithSessions);

        Assert.Null(draft.Refusal);
        Assert.True(progress.HasFailed);
        Assert.Contains("sessions in a has no persistence", progress.Detail, StringComparison.Ordinal);
        Assert.Contains("\"confirm\": \"a\"", progress.Detail, StringComparison.Ordinal);
    }

    /// <summary>The previous release cannot read a reset with the field confirm, so the stored request must not have it.</summary>
    [Fact]
    public async Task Confirmation_OfTwoClusters_SurvivesATakeover_WithoutANewStoredField()
    {
        var request = Request("b");
        var origin = new OperationOrigin(request.Redact(), request.Draft(Play(BothLost)).Marks, []);

        Assert.Equal("""{"kind":"reset"}""", $"{origin.Request}");

        // The step has no commands here, so it throws once it gets as far as the patch.
        await Assert.ThrowsAsync<NullReferenceException>(() => RecoverAsync(origin.Again.Draft(Play(BothLost)), BothLost));
    }

    [Theory]
    [InlineData(LostWithSessions, "a", null)]
    [InlineData(LostWithSessions, null, "a")]
    [InlineData(BothLost, "b", "b")]
    public void Story_PassesItsConfirmationToItsReset_ForTheConfirmedClusterOnly(string row, string? typed, string? asked)
    {
        var world = Play(row);
        var story = StorySettings.From(new StoryRequest(typed, Confirm: typed), world);
        var reset = StoryScript.Look(Act.Reset, story, world, started: null, world.Now).Request!;

        Assert.Equal(asked, reset.Draft(world).Refusal?.Confirm);
    }

    private static Task<StepProgress> RecoverAsync(OperationDraft draft, string row)
    {
        var step = draft.Steps.Single(found => found is { Lane: "a", Id: "patch-recovery" });
        return step.Act!(new(Play(row), Commands: null!, Services: null!), TestContext.Current.CancellationToken);
    }

    private static OperationRequest Request(string? confirm) =>
        JsonSerializer.SerializeToElement(new { kind = "reset", confirm }).Deserialize<OperationRequest>()!;

    private static ObservedState Play(string row) => Situation.Play(row).World;
}
