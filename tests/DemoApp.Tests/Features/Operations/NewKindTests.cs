using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

/// <summary>A kind that implements no interface gets its guards from its intent, which it cannot leave out.</summary>
public sealed class NewKindTests
{
    private static readonly ObservedState Fresh = Worlds.Of(Worlds.Seen("a"));
    private static readonly ObservedState Stale = Worlds.Of(Worlds.Seen("a") with { Stale = [new("pods", null, "timed out")] });
    private static readonly OperationStop Stop = new(DateTimeOffset.UnixEpoch, "presenter", Reason: null, Kept: true);

    public static TheoryData<string, bool, bool> Intents => new()
    {
        { "Fail", true, true }, { "Present", true, true }, { "Exercise", true, true },
        { "Reroute", false, true }, { "Other", false, true },
        { "Repair", false, false }, { "Heal", false, false }, { "Reset", false, false },
    };

    [Theory]
    [MemberData(nameof(Intents))]
    public void Kind_WithoutAnInterface_GetsTheGuardsOfItsIntent(string intent, bool needsCurrentData, bool isStopped)
    {
        var request = new UnknownRequest(new BareKind(Enum.Parse<Intent>(intent)));
        var busy = Fresh with { AllOperations = [Worlds.BreakOf(["a"])] };

        Assert.Null(OperationGuards.Draft(request, Fresh, stop: null).Refusal);
        Assert.Equal("Already running", OperationGuards.Draft(request, busy, stop: null).Refusal?.Title);
        Assert.Equal(isStopped ? "Emergency stop" : null, OperationGuards.Draft(request, Fresh, Stop).Refusal?.Title);
        Assert.Equal(needsCurrentData ? "Stale data" : null, OperationGuards.Draft(request, Stale, stop: null).Refusal?.Title);
        Assert.Equal(needsCurrentData ? 503 : null, OperationGuards.Draft(request, Fresh, stop: null, isSynced: false).Refusal?.Status);
    }

    [Fact]
    public void Kind_ThatDoesNotSayWhatItDisturbs_NeedsTheLabel_UnlessItReroutesOrHeals()
    {
        var unlabelled = Worlds.Of(Worlds.Seen("a") with { Rec = new("a", "Running", "Valid", ClusterRecovery: false) });

        var allowed = Enum.GetValues<Intent>()
            .Where(intent => OperationGuards.Draft(new UnknownRequest(new BareKind(intent)), unlabelled, stop: null).Refusal is null);

        Assert.Equal(["Heal", "Reroute"], allowed.Select(intent => $"{intent}").Order());
    }

    [Fact]
    public void Intents_AreAllInTheTable() => Assert.Equal(Enum.GetNames<Intent>().Order(), Intents.Select(row => row.Data.Item1).Order());

    [Fact]
    public void Kinds_HaveTheInterfacesOfTheirIntent() => Assert.All(OperationKinds.All, kind => Assert.Equal(
        (kind.Intent is Intent.Fail, kind.Intent is Intent.Present or Intent.Exercise, kind.Intent is Intent.Present),
        (kind is IOutageCause, kind is IScenario, kind is IBackgroundScenario)));

    private sealed record BareKind(Intent Intent) : OperationKind("bare")
    {
        public override Intent Intent { get; } = Intent;

        public override OperationSubject Subject => OperationSubject.Database;

        public override KindWords Words => new() { Description = "does nothing." };

        public override Type RequestType => typeof(UnknownRequest);

        public override OperationVerbs Verbs(string clusters) => new("Do", "Doing", "Done");

        public override OperationRequest Example(IReadOnlyList<string> clusters) => new UnknownRequest(this);

        public override OperationDraft Draft(OperationRequest request, ObservedState world) => new(["a"], [], []);
    }
}
