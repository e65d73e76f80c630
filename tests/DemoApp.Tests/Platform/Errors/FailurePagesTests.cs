using System.Text;
using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Platform.Errors;

public sealed class FailurePagesTests
{
    private static readonly DateTimeOffset Noon = new(2030, 5, 6, 12, 0, 0, 100, TimeSpan.Zero);
    private static readonly Failure Outage = new(
        FailureKind.NoAnswer, StatusCodes.Status504GatewayTimeout, "trace-1", Noon, "site-a", "testdb", Noon.AddMilliseconds(-7100), Form: []);

    [Fact]
    public async Task Outage_SeenByMany_GivesEachTheirOwnTraceAndTime()
    {
        var pages = new FailurePages(["site-a", "site-b"], new());
        var first = await ShownAsync(pages, Outage);
        var second = await ShownAsync(pages, Outage with { TraceId = "trace-2", At = Noon.AddMilliseconds(300) });
        Assert.Contains("data-at=\"2030-05-06T12:00:00.100Z\"", first, StringComparison.Ordinal);
        Assert.Equal(
            first.Replace("trace-1", "trace-2", StringComparison.Ordinal).Replace("00.100Z\">", "00.400Z\">", StringComparison.Ordinal), second);
    }

    [Fact]
    public async Task Outage_OfAnotherSiteOrALaterSecond_IsAnotherPage()
    {
        var pages = new FailurePages(["site-a", "site-b"], new());
        Assert.Contains("7 s</time>", await ShownAsync(pages, Outage), StringComparison.Ordinal);
        Assert.Contains("8 s</time>", await ShownAsync(pages, Outage with { At = Noon.AddSeconds(1) }), StringComparison.Ordinal);
        var other = await ShownAsync(pages, Outage with { Site = "site-b" });
        Assert.Contains("data-site=\"site-b\"", other, StringComparison.Ordinal);
        Assert.Contains("/sites/site-a", other, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("demo-clustera", "class=\"whole\"")]
    [InlineData("a-cluster-with-a-name-that-fits-no-line-of-a-phone", "")]
    public async Task Name_InTheSentence_StaysWholeWhereItFits(string site, string how)
    {
        var page = await ShownAsync(new(["site-a"], new()), Outage with { Site = site });
        var name = $"<code {how}>{site}</code>".Replace(" >", ">", StringComparison.Ordinal);
        Assert.Contains($"{name} accepts connections but does not reply. Silent for <time", page, StringComparison.Ordinal);
    }

    private static async Task<string> ShownAsync(FailurePages pages, Failure failure)
    {
        var body = new MemoryStream();
        var context = new DefaultHttpContext { Response = { Body = body } };
        await pages.Of(failure).WriteAsync(context.Response, failure, withBody: true, TestContext.Current.CancellationToken);
        Assert.Equal(context.Response.ContentLength, body.Length);
        return Encoding.UTF8.GetString(body.ToArray());
    }
}
