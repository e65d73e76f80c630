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
            .With(ExperimentSlide.Hedging, new(ExperimentOutcome.Replied, 204));
        var http = new DefaultHttpContext();

        ExperimentCookie.Give(http, "first", own);

        var cookie = http.Response.Headers.SetCookie.ToString().Split(';')[0];
        Assert.Equal(own.BySlide, Read(cookie, talk: "first").BySlide);
        Assert.Empty(Read(cookie, talk: "second").BySlide);
    }

    [Theory]
    [InlineData("")]
    [InlineData("experiment=first")]
    [InlineData("experiment=first~x12~f~rNaN~f-1~r5")]
    [InlineData("experiment=first~r1e9~f<b>~f999999999999999999999999999999999")]
    public void Cookie_ThatWasEdited_HasNoResult(string cookie) => Assert.Empty(Read(cookie, talk: "first").BySlide);

    private static OwnResults Read(string cookie, string talk) =>
        ExperimentCookie.Read(new DefaultHttpContext { Request = { Headers = { Cookie = cookie } } }.Request, talk);
}
