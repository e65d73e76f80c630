using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.TakeHome;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

public sealed class ReaderResultsTests
{
    private static readonly ExperimentResult Reply = new(ExperimentOutcome.Replied, 3), Error = new(ExperimentOutcome.Failed, 450);

    [Fact]
    public void Attendee_ReadsTheirOwnWaits()
    {
        var own = OwnResults.None.With(ExperimentSlide.Defaults, Error with { WaitedMs = 5600 }).With(ExperimentSlide.Timeout, Error)
            .With(ExperimentSlide.OneConnection, Error).With(ExperimentSlide.Reconnect, Reply);

        var results = ReaderResults.Create([], own);

        Assert.Equal(
            ["With the defaults, you waited 5.6 s for an error. With a short timeout, you waited 450 ms for an error."], results.Timeouts);
        Assert.Equal(["Your first connection got no reply. Once clients could reconnect, you got a reply in 3.0 ms."], results.Failover);
    }

    [Fact]
    public void Desk_ReadsHowLongItsClientsTook()
    {
        var batches = OwnResults.None.Batches.Add(ExperimentSlide.OneConnection, new([Reply, Error, Error], Party.Desk))
            .Add(ExperimentSlide.Reconnect, new([Reply, Reply, Reply], Party.Desk) { TookMs = 4100 });

        Assert.Equal(
            ["1 of your 3 connections got a reply. Then the clients could reconnect. It took 4.1 s until all 3 had a reply."],
            ReaderResults.Create([], OwnResults.None with { Batches = batches }).Failover);
    }

    [Fact]
    public void Reply_ThatARepairHasCaused_IsNoResultOfTheDefaults() =>
        Assert.Empty(ReaderResults.Create([], OwnResults.None.With(ExperimentSlide.Defaults, Reply)).Timeouts);
}
