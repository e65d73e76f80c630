using System.Collections.Concurrent;
using System.Diagnostics;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Platform.Telemetry;

/// <summary>What the trace of one page tells, with a real database behind it.</summary>
[CiTier]
public sealed class PageTraceTests : IDisposable
{
    private readonly ConcurrentQueue<Activity> ended = new();
    private readonly ActivityListener listener;

    public PageTraceTests()
    {
        listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name is "Microsoft.AspNetCore" || source.Name.StartsWith("DemoApp", StringComparison.Ordinal),
            Sample = static (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = ended.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
    }

    [Fact]
    public async Task Page_ThatIsServed_TellsWayAndAttempt()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);

        var page = await TraceAsync(host, "/");

        Assert.Equal(("site-a", "testdb", $"127.0.0.1:{redis.Port}", "closed"),
            (page.Told("demoapp.site"), page.Told("demoapp.route"), page.Told("demoapp.endpoint"), page.Told("demoapp.breaker")));
        Assert.Equal((1, 0, 0), (page.Told("demoapp.attempts"), page.Told("demoapp.retries"), page.Told("demoapp.hedges")));
        var batch = Below(page, "testdb batch");
        var attempt = Below(batch, "PIPELINE");
        Assert.Equal(("first", "redis"), (attempt.Told("demoapp.attempt"), attempt.Told("db.system.name")));
    }

    [Fact]
    public async Task Page_WhoseDatabaseIsSilent_TellsItsAttempts_AndLaterTheOpenBreaker()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port, ("Testdb:ProbeInterval", "00:00:05"));
        redis.Freeze();

        var silent = await TraceAsync(host, "/");
        await Until.TrueAsync("an open breaker", () => host.Site.IsBreakerOpen, () => host.Site.Health);
        var broken = await TraceAsync(host, "/");
        redis.Thaw();

        Assert.Equal((1, 0), (silent.Told("demoapp.attempts"), silent.Told("demoapp.hedges")));
        Assert.Equal(("open", 0), (broken.Told("demoapp.breaker"), broken.Told("demoapp.attempts")));
        Assert.DoesNotContain(ended, activity => activity.TraceId == broken.TraceId && activity.OperationName == "PIPELINE");
    }

    public void Dispose() => listener.Dispose();

    /// <summary>The activity of a request that names its own trace, so that none of another test is taken for it.</summary>
    private async Task<Activity> TraceAsync(ShopHost host, string path)
    {
        var trace = ActivityTraceId.CreateRandom();
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Add("traceparent", $"00-{trace}-{ActivitySpanId.CreateRandom()}-01");
        using var answer = await host.Client.SendAsync(request, TestContext.Current.CancellationToken);
        Activity? page = null;
        await Until.TrueAsync("the page's span", () => (page = ended.FirstOrDefault(
            activity => activity.TraceId == trace && activity.Source.Name == "Microsoft.AspNetCore")) is not null);
        return page!;
    }

    private Activity Below(Activity parent, string name) =>
        Assert.Single(ended, activity => activity.ParentSpanId == parent.SpanId && activity.OperationName == name);
}

internal static class ActivityWords
{
    public static object? Told(this Activity activity, string key) => activity.GetTagItem(key);
}
