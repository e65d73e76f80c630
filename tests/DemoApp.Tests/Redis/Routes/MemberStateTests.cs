using DemoApp.Redis;
using DemoApp.Redis.Probing;
using DemoApp.Redis.Routes;
using Xunit;

namespace DemoApp.Tests.Redis.Routes;

public sealed class MemberStateTests
{
    private static readonly PingResult Answer = new(TestdbStatus.Serving, TimeSpan.Zero, null);
    private static readonly PingResult Refusal = new(TestdbStatus.Refused, null, "connection refused");
    private static readonly MemberState Serving = MemberState.NotProbed.WithSuccess(Answer, isNewConnection: true, now: 1);

    [Fact]
    public void Request_ThatFailed_MayTryAgainAfterALook()
    {
        var suspected = Serving.WithSuspicion(Suspicion.Failed, Serving.Generation, null);
        Assert.False(suspected.IsHealthy);
        var again = suspected.WithSuccess(Answer, isNewConnection: false, now: 2);
        Assert.Equal((true, 2L, Serving.Generation + 1), (again.IsHealthy, again.HealthySince, again.Generation));
    }

    [Fact]
    public void Request_ThatWaits_TriesTheSameConnectionOnlyOnce()
    {
        var suspected = Serving.WithSuspicion(Suspicion.Slow, Serving.Generation, null);
        Assert.Equal(Serving.Generation, suspected.WithSuccess(Answer, isNewConnection: false, now: 2).Generation);
        Assert.NotEqual(Serving.Generation, suspected.WithSuccess(Answer, isNewConnection: true, now: 2).Generation);
    }

    [Fact]
    public void Suspicion_OfAGenerationThatIsOver_ChangesNothing() =>
        Assert.Same(Serving, Serving.WithSuspicion(Suspicion.Failed, Serving.Generation - 1, null));

    [Fact]
    public void Failure_WeighsMoreThanSlowness()
    {
        var failed = Serving.WithSuspicion(Suspicion.Slow, Serving.Generation, null)
            .WithSuspicion(Suspicion.Failed, Serving.Generation, Refusal);
        Assert.Equal((Suspicion.Failed, (PingResult?)Refusal), (failed.Suspicion, failed.ServerError));
        Assert.Same(failed, failed.WithSuspicion(Suspicion.Slow, Serving.Generation, null));
    }

    [Fact]
    public void ServerError_StandsUntilAnAnswer()
    {
        var complaining = Serving.WithSuspicion(Suspicion.Failed, Serving.Generation, Refusal).WithFailure(Refusal);
        Assert.NotNull(complaining.ServerError);
        Assert.Null(complaining.WithSuccess(Answer, isNewConnection: false, now: 3).ServerError);
    }
}
