using DemoApp.Tester.Learning;
using DemoApp.Tester.Output;
using DemoApp.Tester.Verdicts;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>
/// Replays the wire logs of the applications in tests/libraries/verdicts.py through the watch and the rules, at the default limits.
/// With RECORD=1, each test first records its log again.
/// </summary>
public sealed class RecordedRuleTests
{
    private const string Url = "http://app/items", UrlWithId = "http://app/items/{id}";

    [Theory]
    [InlineData("busy-worker", "PASS")]
    [InlineData("busy-worker broken", @"FAIL.*\n +The worker stopped taking jobs \(BLPOP jobs\)\.\n +After a connection error[^\n]*\n\n")]
    public Task TakesJobsAgain_WorkerWithABacklog_NeedNotBlock(string app, string result) => AssertAsync(result, app, "outage");

    [Theory]
    [InlineData("polling-worker", "polls with LPOP jobs, at most 3.0 s apart.*PASS")]
    [InlineData("polling-worker broken", @"FAIL.*The worker stopped taking jobs \(LPOP jobs\)\.")]
    public Task Periodic_WorkerThatPollsEvery3Seconds_IsJudged(string app, string result) => AssertAsync(result, app, "outage", Url);

    [Fact]
    public Task Unlearned_RarerWork_IsListed() =>
        AssertAsync("PASS(?!.*not judged).*too rare to be checked.*--learn:\n  DEL expired", "rare-cleanup", "outage", Url);

    [Fact]
    public Task AlwaysFailing_Read_IsNoBasis() =>
        AssertAsync("^BLPOP mail fails without any fault: WRONGTYPE", "wrong-type", "outage", Url);

    [Theory]
    [InlineData("consumer-group", "PASS")]
    [InlineData("consumer-group broken", "FAIL.*taking jobs. XREADGROUP orders now gets NOGROUP.\n +On NOGROUP, create the group")]
    public Task ReadsAgain_AfterDataLoss_NeedsItsGroup(string app, string result) => AssertAsync(result, app, "data-loss");

    [Theory]
    [InlineData("tracking", "has switched on CLIENT TRACKING.*PASS")]
    [InlineData("tracking broken", "FAIL.*had switched on CLIENT TRACKING before the fault, and never again")]
    public Task SubscribedAgain_Tracking_CountsLikeASubscription(string app, string result) => AssertAsync(result, app, "node-failure");

    [Theory]
    [InlineData("sleeper", "PASS  outage  longest wait unknown")]
    [InlineData("sleeper broken", @"FAIL  outage  longest wait 2\.\d s\+.*A command took longer than 2.0 s.\n +A call to Redis must time")]
    public Task WaitedUntilItClosed_SleepAfterATimeout_IsNoWait(string app, string result) => AssertAsync(result, app, "outage");

    [Theory]
    [InlineData("store", UrlWithId, "writes each {id}.*PASS(?!.*Written)")]
    [InlineData("store broken", UrlWithId, @"FAIL.*\n +(19|20|21) accepted writes were lost")]
    [InlineData("cache", UrlWithId, "^The requests' {id} does not show in a write")]
    [InlineData("outbox", UrlWithId, "PASS.*Written although the request failed: (19|20|21) requests(?!.*twice)")]
    [InlineData("outbox broken", UrlWithId, "PASS.*Written twice: (19|20|21) requests")]
    [InlineData("store", Url, "PASS(?!.*(missing|more write)).*Only counted: RPUSH jobs")]
    [InlineData("store broken", Url, "NOT JUDGED.*Doubt: Writes are missing: at least (1[7-9]|2[01]) requests succeeded without RPUSH")]
    [InlineData("outbox", Url, @"PASS.*Redis got (19|20|21) more writes \(RPUSH jobs\) than there were successful requests")]
    public Task Writes_AreComparedWithTheRequests(string app, string url, string result) => AssertAsync(result, app, "outage", url);

    [Theory]
    [InlineData("cache", true, @"PASS.*during the fault: \d+ × 200; after it: \d+ × 200\n")]
    [InlineData("cache broken", true, @"FAIL.*\n +(19|20|21) of \d+ requests to \S+ did not get 200")]
    [InlineData("cache broken", false, "PASS.*during the fault: .*(19|20|21) × 503")]
    public Task Unserved_Request_FailsOnlyWithMustServe(string app, bool mustServe, string result) =>
        AssertAsync(result, app, "outage", Url, mustServe);

    [Theory]
    [InlineData("readiness", "steadily sends PING.*PASS")]
    [InlineData("logs-out", "FAIL.*it answered 200 before the fault, and now 302.\n")]
    [InlineData("rate-limit", "NOT JUDGED.*answers 429")]
    public Task Url_IsBackWithItsEarlierStatus(string app, string result) => AssertAsync(result, app, "node-failure", Url);

    [Theory]
    [InlineData("store", "out-of-memory", @"PASS.*during the fault: .*1[456] × 503")]
    [InlineData("store", "readonly", "FAIL.*RPUSH jobs before the fault, and now gets READONLY.\n +The client must replace each")]
    public Task SucceedsAgain_RefusedWrite_MustWorkAgain(string app, string scenario, string result) =>
        AssertAsync(result, app, scenario, Url);

    private static async Task AssertAsync(string pattern, string app, string scenario, string? url = null, bool mustServe = false)
    {
        var report = await ReplayAsync(app, scenario, url, mustServe);
        using var text = new StringWriter { NewLine = "\n" };
        TextReport.WriteBaseline(report, text);
        TextReport.WriteResults(report, text, TextWriter.Null);
        Assert.Matches($"(?s){pattern}", report.Error ?? $"{text}");
    }

    private static async Task<TestReport> ReplayAsync(string app, string scenario, string? url, bool mustServe)
    {
        var options = new AppTestOptions(app.Split(' '))
        {
            Scenarios = [Scenario.All.Single(known => known.Name == scenario)],
            Requests = new(url is null ? [] : [url]),
            MustServe = mustServe,
        };
        var name = Path.Combine("Recordings", $"{app.Replace(' ', '-')}{(url is UrlWithId ? "-id" : "")}.{scenario}.tsv");
        var file = Path.Combine(AppContext.BaseDirectory, name);
        if (Environment.GetEnvironmentVariable("RECORD") is "1")
        {
            (await Recorder.RecordAsync(options, TestContext.Current.CancellationToken)).Write(file = RealLab.GetSourcePath(name));
        }

        var recording = Recording.Read(file, url ?? "");
        var report = new TestReport(options, default);
        try
        {
            report.Baseline = Learn(recording, options);
        }
        catch (AppTestException e)
        {
            report.Error = e.Message;
            return report;
        }
        var beganAt = recording.Modes[0].At;
        var seen = new Observation(
            options.Scenarios[0], options, report.Baseline, beganAt, recording.ReturnedAt, recording.Now,
            [.. recording.Exchanges.Where(exchange => exchange.LastedUntil(beganAt - Observation.LeadIn))],
            [.. recording.Requests.Where(request => request.LastedUntil(beganAt - Observation.LeadIn))]);
        report.Results.Add(new Judge(new(seen with { Modes = recording.Modes, PausedAt = recording.PausedAt })).Decide());
        return report;
    }

    private static Baseline Learn(Recording recording, AppTestOptions options)
    {
        var now = recording.Requests is [var first, ..] ? first.StartedAt : TimeSpan.Zero;
        var watch = new Watch(options, now, "redis-server");
        while (recording.Until(now) is var seen && watch.FindProblem(seen.Exchanges, seen.Requests, now) is { } problem)
        {
            now += TestLab.PollInterval;
            Assert.True(now < (recording.Modes is [var fault, ..] ? fault.At : recording.Now), problem);
        }
        // A recording has one fast URL, whose requests do not overlap, so the last ones of the watch can stand for the probes.
        var watched = recording.Until(now);
        var probes = watched.Requests.TakeLast(Probes.Plan(watch.Baseline).Count()).ToList();
        return watch.AddLedger(watched.Exchanges, watched.Requests, probes);
    }
}
