using DemoApp.Features.Audience;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Room.Phones;

public sealed class ExperimentCookieTests
{
    [Fact]
    public void Results_AreReadBack_UntilTheNextTalk()
    {
        var own = OwnResults.None.With(ExperimentSlide.Defaults, new(ExperimentOutcome.Failed, 5503.2))
            .With(ExperimentSlide.Reconnect, new(ExperimentOutcome.Replied, 204));
        var http = new DefaultHttpContext();

        ExperimentCookie.Give(http, "first", own);

        var cookie = http.Response.Headers.SetCookie.ToString().Split(';')[0];
        Assert.Equal(own.BySlide, Read(cookie, talk: "first").BySlide);
        Assert.Empty(Read(cookie, talk: "second").BySlide);
    }

    [Fact]
    public void Result_WhoseResponseWasLost_ComesFromTheStore()
    {
        var (id, store) = ($"{1:x32}", new ResultStore("first"));
        ExperimentResult lost = new(ExperimentOutcome.Failed, 5500), known = new(ExperimentOutcome.Failed, 1001);
        store.Add(ExperimentSlide.Defaults, AudienceView.Hash(id), lost, endedAt: 1);
        store.Add(ExperimentSlide.Reconnect, "a neighbour", lost, endedAt: 1);
        var http = new DefaultHttpContext { Request = { Headers = { Cookie = $"cart={id}; experiment=first~~f1001.0~~" } } };

        var own = ExperimentCookie.Read(http.Request, store);

        Assert.Equal((2, lost, known), (own.BySlide.Count, own.Find(ExperimentSlide.Defaults), own.Find(ExperimentSlide.Timeout)));
    }

    [Fact]
    public void Cookie_OfAReleaseWithHedging_KeepsItsOtherResults_AndHasNoneForReconnect()
    {
        var own = Read("experiment=first~f5503.2~f1001.0~f1000.4~r204.0", talk: "first");

        Assert.Equal([5503.2, 1001.0, 1000.4, null], ExperimentSlide.InOrder.Select(slide => own.Find(slide)?.WaitedMs));
    }

    [Theory]
    [InlineData("")]
    [InlineData("experiment=first")]
    [InlineData("experiment=first~x12~f~rNaN~r5~f-1~r5")]
    [InlineData("experiment=first~r1e9~f<b>~f999999999999999999999999999999999")]
    public void Cookie_ThatWasEdited_HasNoResult(string cookie) => Assert.Empty(Read(cookie, talk: "first").BySlide);

    private static OwnResults Read(string cookie, string talk) =>
        ExperimentCookie.Read(new DefaultHttpContext { Request = { Headers = { Cookie = cookie } } }.Request, new(talk));
}
