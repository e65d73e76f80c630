using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Stories;

public sealed class StoryPositionTests
{
    private static readonly (string Name, Action<SimulatedTalk> Do)[] Moves =
    [
        ("wait", _ => { }),
        ("wait long", talk => talk.Tick(4)),
        ("forward", talk => talk.Send(StoryCommand.Next)),
        ("pause", talk => talk.Send(StoryCommand.Pause)),
        ("resume", talk => talk.Send(StoryCommand.Resume)),
        ("kubectl patch", talk => talk.Enter(talk.Phase <= OperatorStep.Patched ? OperatorStep.Patched : OperatorStep.NoPods)),
        ("fail over", talk => talk.IsFailedOver = true),
        ("fail back", talk => talk.IsFailedOver = false),
        ("repair", RepairByHand),
        ("restart", RestartSlowly),
        ("the other stumbles", Stumble),
    ];

    [Fact]
    public void Talk_WhateverThePresenterDoes_AnnouncesOnlyWhatIsStillToCome_AndCanEnd()
    {
        for (var seed = 0; seed < Seeds.Count(few: 10, many: 500); seed++)
        {
            var (random, talk, played) = (new Random(seed), InActOne(), new List<string>());
            while (played.Count < 40 && talk.View.IsRunning)
            {
                var move = Moves[random.Next(Moves.Length)];
                played.Add(move.Name);
                move.Do(talk);
                talk.Tick();
                Check(NextIsStillToCome(talk), "the next step does not fit");
                Check(PositionFits(talk), "the position does not fit");
                Check(talk.Started.Count <= played.Count(name => name == "forward"), "an operation started without a press");
            }
            for (var press = 0; press < 40 && talk.View.IsRunning; press++)
            {
                talk.Send(StoryCommand.Next);
                talk.Tick();
            }
            Check(talk.View.Status == OperationStatus.Succeeded, "the talk does not end");

            void Check(bool holds, string problem)
            {
                if (!holds)
                {
                    Assert.Fail($"Seed {seed}: {problem} in {talk.Phase} after {string.Join(", ", played)}. {talk.Story}");
                }
            }
        }
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public void Talk_AfterAKubectlPatch_FollowsThatClusterWithoutAPress(string cluster)
    {
        var talk = InActOne(cluster);
        talk.Enter(OperatorStep.Patched);
        var seen = new List<(Act?, Act?)>();
        for (var second = 0; second < 20; second++)
        {
            talk.Tick();
            seen.Add((talk.Story.Position, talk.Story.Next));
        }
        Assert.Equal([(Act.Break, Act.Watch), (Act.Watch, Act.Watch), (Act.Watch, Act.Federate)], seen.Distinct());

        talk.Send(StoryCommand.Next);
        talk.Tick();
        Assert.Equal([cluster], Assert.IsType<FederateRequest>(Assert.Single(talk.Started)).Clusters);
    }

    [Fact]
    public void Talk_AfterThePressForTheBreak_IsInThatAct_WhileTheDatabaseStillServes()
    {
        var talk = InActOne();

        talk.Send(StoryCommand.Next);
        talk.Tick();

        Assert.Equal((OperatorStep.Patched, Act.Healthy, Act.Break), (talk.Phase, talk.Story.Act, talk.Story.Position));
    }

    [Fact]
    public void Talk_AfterAStallInActOne_StillHasItsBreakAhead()
    {
        var talk = InActOne();
        talk.Enter(OperatorStep.PodsBack);
        talk.Tick(3);
        talk.Enter(OperatorStep.Serving);
        talk.Tick(3);

        Assert.Equal((Act.Healthy, Act.Break, null), (talk.Story.Position, talk.Story.Next, talk.Story.BrokenAt));
    }

    [Fact]
    public void Talk_WithAPressEverySecond_ShowsEachOutcomeForThreeSeconds()
    {
        var talk = InActOne();
        var seen = new List<Act>();
        for (var second = 0; second < 60 && talk.View.IsRunning; second++)
        {
            talk.Send(StoryCommand.Next);
            talk.Tick();
            seen.Add(talk.Story.Act);
        }

        Assert.All([Act.Watch, Act.Federate, Act.Repair], lesson => Assert.Equal(3, seen.Count(act => act == lesson)));
    }

    [Theory]
    [InlineData(3, typeof(FederateRequest))]
    [InlineData(60, typeof(RepairRequest))]
    public void PressForTheFailover_WhileTheOtherClusterIsDown_WaitsOnlyForAStumble(int downSeconds, Type started)
    {
        var talk = InActOne();
        talk.Enter(OperatorStep.Patched);
        talk.Tick(20);
        talk.OtherDownSince = talk.Now;
        talk.Tick(downSeconds);
        Assert.Equal(Act.Federate, talk.Story.Next);

        talk.Send(StoryCommand.Next);
        talk.Tick(2);
        talk.OtherDownSince = null;
        talk.Tick(2);

        Assert.IsType(started, Assert.Single(talk.Started));
    }

    /// <summary>A talk that waits for its presenter stays where it is.</summary>
    private static void Stumble(SimulatedTalk talk)
    {
        talk.Tick(15);
        var before = (talk.Story.Position, talk.Story.Next, talk.Started.Count);
        talk.OtherDownSince = talk.Now;
        talk.Tick(3);
        Assert.Equal(before, (talk.Story.Position, talk.Story.Next, talk.Started.Count));
        talk.OtherDownSince = null;
    }

    private static SimulatedTalk InActOne(string cluster = "a")
    {
        var talk = new SimulatedTalk(cluster);
        talk.Tick(3);
        return talk;
    }

    private static void RepairByHand(SimulatedTalk talk)
    {
        if (talk.Phase == OperatorStep.PodsBack)
        {
            talk.Enter(OperatorStep.Serving);
        }
    }

    private static void RestartSlowly(SimulatedTalk talk)
    {
        var before = (talk.View.Status, talk.Story.Position, talk.Story.Next, talk.Story.BrokenAt);
        talk.Restart();
        Assert.Equal(before, (talk.View.Status, talk.Story.Position, talk.Story.Next, talk.Story.BrokenAt));
        for (var second = 0; second < 5; second++)
        {
            talk.RunOperator();
        }
    }

    private static bool NextIsStillToCome(SimulatedTalk talk) => talk.Story.Next switch
    {
        Act.Break => talk.Phase == OperatorStep.Serving || (talk.Phase == OperatorStep.Patched && talk.Story.Operation is not null),
        Act.Watch => talk.Phase is not (OperatorStep.Serving or OperatorStep.PodsBack),
        Act.Federate => talk is { Phase: OperatorStep.PodsBack, IsFailedOver: false },
        Act.Repair => talk is { Phase: >= OperatorStep.NoPods, IsFailedOver: true },
        _ => talk.Phase == OperatorStep.Serving,
    };

    private static bool PositionFits(SimulatedTalk talk) => talk.Phase switch
    {
        OperatorStep.Serving => talk.Story.Position is Act.Healthy or Act.Repair or Act.Reset,
        OperatorStep.Patched => talk.Story.Position == Act.Break,
        _ when talk.IsFailedOver && talk.Incident!.FailedOver => talk.Story.Position == Act.Federate,
        OperatorStep.NoPods => talk.Story.Position == Act.Break,
        _ => talk.Story.Position == Act.Watch,
    };
}
