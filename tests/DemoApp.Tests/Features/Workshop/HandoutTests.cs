using DemoApp.Features.Workshop;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

public sealed class HandoutTests
{
    [Fact]
    public void EachStep_HasWordsWithoutMarkdown_AndCommandsUnlessItIsADrill() => Assert.All(Handout.Load(), step =>
    {
        Assert.All([step.Headline, step.Text], text => Assert.EndsWith(".", text, StringComparison.Ordinal));
        Assert.DoesNotMatch(@"[`*\n]|\]\(", step.Headline + step.Text + step.After);
        Assert.Equal(step.Id < TeamStep.FirstDrill, step.Commands.StartsWith("kubectl ", StringComparison.Ordinal));
    });

    [Fact]
    public void Stake_WritesTheKeyThatTheProgressLooksFor() =>
        Assert.Contains($" SET {HandoutKey.Name} ", Handout.Load()[(int)TeamStep.Stake].Commands, StringComparison.Ordinal);

    [Fact]
    public void Commands_WithAManifest_KeepItsIndentation() =>
        Assert.Contains(":\n  name: testdb-federated\n", Handout.Load()[(int)TeamStep.FailOver].Commands, StringComparison.Ordinal);
}
