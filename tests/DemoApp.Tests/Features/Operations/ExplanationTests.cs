using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class ExplanationTests
{
    private static readonly Explanation[] All =
        [.. new BreakKind().Explanations, .. new KillPodsKind().Explanations, .. new FaultKind().Explanations];

    /// <summary>wwwroot/js/console/operations/explanations.js derives these names from requests and observations.</summary>
    [Fact]
    public void Explanations_HaveTheNamesThatTheConsoleAsksFor() => Assert.Equal(
        ["break", "killPods.minority", "killPods.majority", "killPods.all", .. FaultTypes.All.Select(type => $"fault.{type.Kind}")],
        All.Select(explanation => explanation.Failure));

    [Fact]
    public void Explanations_ForAShopThatFailsOver_NameNoError() => Assert.All(
        All.SelectMany(explanation => new[] { explanation.Onset, explanation.Course, explanation.Failover, explanation.Remedy }),
        act => Assert.DoesNotMatch("500|504|shop (fails|times out)", $"{act.Text} {act.Failover}"),
        throwIfEmpty: true);
}
