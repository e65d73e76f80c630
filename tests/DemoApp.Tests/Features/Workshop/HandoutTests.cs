using System.Collections.Immutable;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Workshop;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

public sealed class HandoutTests
{
    private static readonly ImmutableArray<HandoutStep> Steps = Handout.Load(isForWindows: false);

    [Fact]
    public void EachStep_HasWordsWithoutMarkdown_AndCommandsUnlessItIsADrill() => Assert.All(Steps, step =>
    {
        Assert.All([step.Headline, step.Text], text => Assert.EndsWith(".", text, StringComparison.Ordinal));
        Assert.DoesNotMatch(@"[`*>\n]|\]\(", step.Headline + step.Text + step.After + step.FollowUp?.Text);
        Assert.Equal(step.Id < TeamStep.FirstDrill, step.Commands.StartsWith("kubectl ", StringComparison.Ordinal));
    });

    [Fact]
    public void PrintedQuestions_AreThoseOfTheGuide()
    {
        using var reader = new StreamReader(typeof(Handout).Assembly.GetManifestResourceStream("DemoApp.terminal.md")!);
        var page = reader.ReadToEnd().ReplaceLineEndings("\n");

        Assert.All(Question.InOrder, question =>
        {
            var answers = string.Join(' ', question.Answers.Select(answer => $"☐ {answer.Text}"));
            Assert.Contains($"> **Predict.** {question.Text}\n>\n> {answers}\n\n```sh", page, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Words_UpToTheFailover_GiveNoAnswerAway() => Assert.All(Steps.Where(step => step.Id <= TeamStep.FailOver), step =>
        Assert.DoesNotMatch("504|times? out|silent|hang|not reply|Predict", $"{step.Headline} {step.Text}"));

    [Fact]
    public void WatchAndFailOver_EndWithTheirAnswers()
    {
        Assert.StartsWith("The shop times out", Steps[(int)TeamStep.Watch].After, StringComparison.Ordinal);
        Assert.EndsWith("it reconnects until a connection answers.", Steps[(int)TeamStep.FailOver].After, StringComparison.Ordinal);
    }

    [Fact]
    public void Job_IsTheSecondBlockOfFailOver_AndCleanUpDeletesIt()
    {
        var failOver = Assert.Single(Steps, step => step.FollowUp is not null);

        Assert.Equal((TeamStep.FailOver, "Now try ten plain clients."), (failOver.Id, failOver.FollowUp!.Headline));
        Assert.Contains("kind: Job\nmetadata: {name: clients,", failOver.FollowUp.Commands, StringComparison.Ordinal);
        Assert.EndsWith("kubectl get endpoints testdb-federated", failOver.Commands, StringComparison.Ordinal);
        Assert.Contains("kubectl delete job clients ", Steps[(int)TeamStep.Reset].Commands, StringComparison.Ordinal);
    }

    [Fact]
    public void Stake_WritesTheKeyThatTheProgressLooksFor() =>
        Assert.Contains($" SET {HandoutKey.Name} ", Steps[(int)TeamStep.Stake].Commands, StringComparison.Ordinal);

    [Fact]
    public void Commands_WithAManifest_KeepItsIndentation() =>
        Assert.Contains(":\n  name: testdb-federated\n", Steps[(int)TeamStep.FailOver].Commands, StringComparison.Ordinal);

    [Fact]
    public void Steps_OnWindows_DifferOnlyInThePatchOfTheBreak_WhichHasNoDoubleQuotes()
    {
        var usual = Steps[(int)TeamStep.Break];
        var yaml = usual.Commands.Replace(
            """{"spec":{"clusterRecovery":true}}""", "spec: {clusterRecovery: true}", StringComparison.Ordinal);

        Assert.Equal([usual with { Commands = yaml }], Handout.Load(isForWindows: true).Except(Steps));
        Assert.Equal("The shop answers 500.", usual.After);
        Assert.DoesNotContain("Windows", usual.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Label_ForTheSecondCluster_IsTheHandoutsOwnLine() =>
        Assert.Contains(HandoutCommands.Label("demo-clusterb"), Steps[(int)TeamStep.FailOver].Commands.Split('\n'));
}
