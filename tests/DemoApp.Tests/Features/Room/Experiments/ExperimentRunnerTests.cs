using DemoApp.Features.Audience;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Features.Room.Experiments;

public sealed class ExperimentRunnerTests
{
    private readonly ExperimentRunner runner = new(new FakeTimeProvider());
    private readonly TaskCompletionSource reply = new();
    private readonly ResultStore phones = new("talk"), testClients = new("talk");
    private readonly Attendee anna = new() { Id = "anna" }, ben = new() { Id = "ben" };

    [Fact]
    public async Task Attendee_WithARequestUnderWay_SendsNoOtherUntilItHasEnded()
    {
        await runner.SwitchTo(CreateTrial(ExperimentSlide.Defaults));

        var (first, second) = (runner.Send(Party.Phones, anna)!, runner.Send(Party.Phones, anna)!);
        var other = runner.Send(Party.Phones, ben)!;
        reply.SetResult();
        await first.Ended;

        Assert.Equal((true, false, true, true), (first.IsNew, second.IsNew, other.IsNew, runner.Send(Party.Phones, anna)!.IsNew));
        Assert.Same(first.Ended, second.Ended);
    }

    [Fact]
    public async Task Request_ThatOutlastsItsSlide_CountsThere_AndDoesNotHoldUpTheNext()
    {
        await runner.SwitchTo(CreateTrial(ExperimentSlide.Defaults));
        runner.Send(Party.Phones, anna);

        var idle = runner.SwitchTo(CreateTrial(ExperimentSlide.Timeout) with { Client = _ => Task.CompletedTask });
        await runner.Send(Party.Phones, anna)!.Ended.WaitAsync(Until.Timeout, TestContext.Current.CancellationToken);
        Assert.False(idle.IsCompleted);
        reply.SetException(new TimeoutException());
        await idle;

        Assert.Equal([new(ExperimentOutcome.Failed, 0)], phones.List(ExperimentSlide.Defaults));
        Assert.Equal([new(ExperimentOutcome.Replied, 0)], phones.List(ExperimentSlide.Timeout));
    }

    [Fact]
    public async Task Request_WhoseClientIsStillStarting_WaitsOnlyFromItsCall()
    {
        var time = new TestClock();
        var trial = CreateTrial(ExperimentSlide.Defaults) with { Connect = _ => PassAsync(5), Client = _ => PassAsync(2) };

        var ended = await new ExperimentRunner(time).Send(trial, Party.Phones, anna).Ended;

        Assert.Equal(2000, ended.Result.WaitedMs);

        Task PassAsync(int seconds)
        {
            time.Advance(TimeSpan.FromSeconds(seconds));
            return Task.CompletedTask;
        }
    }

    private Trial CreateTrial(ExperimentSlide slide) => new(new(slide, "a"), _ => reply.Task, phones, testClients);
}
