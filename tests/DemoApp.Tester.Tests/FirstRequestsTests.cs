using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Each URL is named after what it answers.</summary>
public sealed class FirstRequestsTests
{
    private readonly FakeTimeProvider time = new();
    private readonly WireLog log;
    private readonly List<(string Url, double At)> sent = [];

    public FirstRequestsTests() => log = new(time);

    [Fact]
    public void Urls_ThatServe_GetOneRequestEach_InTheirOrder()
    {
        Assert.Null(Run(10, "200", "302"));
        Assert.Equal([("200", 0), ("302", 0.25)], sent);
    }

    [Theory]
    [InlineData("500", "500 answers 500.")]
    [InlineData("reset", "reset did not respond: reset.")]
    public void Url_ThatFailsBeforeAConnection_IsRepeatedEverMoreSlowly_AndTheNextIsAskedOnce(string url, string problem)
    {
        Assert.Equal(problem, Run(120, url, "200"));
        Assert.Equal([0, 0.5, 1.5, 3.5, 7.5, 15.5, 31.5, 63.5], GetTimes(url));
        Assert.Equal([0.25], GetTimes("200"));
    }

    [Fact]
    public void Url_ThatFails_IsRepeatedAtOnceAfterAConnection()
    {
        var requests = Create("500");
        Poll(requests, 5, hasConnected: false);
        Poll(requests, 5.5, hasConnected: true);

        Assert.Equal([0, 0.5, 1.5, 3.5, 5, 5.25], GetTimes("500"));
    }

    [Fact]
    public void Url_ThatDoesNotListenYet_IsRepeatedAtOnce_AndTheNextWaits()
    {
        Assert.Equal("refused did not respond: refused.", Run(10, "refused", "200"));
        Assert.Equal((40, 0), (GetTimes("refused").Length, GetTimes("200").Length));
    }

    [Fact]
    public void Url_ThatHangs_HoldsTheNextBackForFiveSeconds()
    {
        Assert.Equal("hangs did not respond.", Run(10, "hangs", "200"));
        Assert.Equal([("hangs", 0), ("200", 5)], sent);
    }

    [Fact]
    public void Url_ThatHangsOnceItListens_IsNoLongerCalledRefused()
    {
        var requests = Create("starts");

        Assert.Equal(("starts did not respond: starts.", false), (Poll(requests, 2, hasConnected: true), requests.IsHanging));
        Assert.Equal(("starts did not respond.", true), (Poll(requests, 10, hasConnected: true), requests.IsHanging));
    }

    [Fact]
    public void Url_ThatKeepsRefusingTheRequest_StopsTheTestWithItsText()
    {
        var error = Assert.Throws<AppTestException>(() => Run(120, "400"));

        Assert.StartsWith("400 answers 400: \"HTTP/2 only.\"\nIt refuses the request itself.", error.Message, StringComparison.Ordinal);
        Assert.Equal([0, 0.5, 1.5, 3.5, 7.5], GetTimes("400"));
    }

    [Fact]
    public void Url_ThatIsRefusedBehindOneThatDoesNotServeYet_IsRepeated() => Assert.Equal("503 answers 503.", Run(120, "503", "400"));

    private FirstRequests Create(params string[] urls) => new(urls, SendAsync, log);

    private string? Run(double seconds, params string[] urls) => Poll(Create(urls), seconds, hasConnected: false);

    private string? Poll(FirstRequests requests, double until, bool hasConnected)
    {
        string? problem = null;
        for (; log.Now.TotalSeconds < until; time.Advance(TimeSpan.FromSeconds(0.25)))
        {
            problem = requests.Poll(hasConnected);
        }
        return problem;
    }

    private double[] GetTimes(string url) => [.. sent.Where(request => request.Url == url).Select(request => request.At)];

    private Task<RequestSample> SendAsync(string url)
    {
        sent.Add((url, log.Now.TotalSeconds));
        var ended = new RequestSample(url, sent.Count, log.Now) { EndedAt = log.Now };
        return url switch
        {
            "hangs" => new TaskCompletionSource<RequestSample>().Task,
            "starts" when log.Now.TotalSeconds > 1 => new TaskCompletionSource<RequestSample>().Task,
            "400" => Task.FromResult(ended with { Status = 400, ErrorText = "HTTP/2 only." }),
            _ when int.TryParse(url, out var status) => Task.FromResult(ended with { Status = status }),
            _ => Task.FromResult(ended with { NetworkError = url, FailedToConnect = url is "refused" or "starts" }),
        };
    }
}
