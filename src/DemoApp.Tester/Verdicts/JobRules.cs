using System.IO.Enumeration;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for what became of the jobs and messages that reached Redis.</summary>
internal sealed class JobRules(Observation seen)
{
    private const int MaxNamed = 3;

    private readonly HashSet<long> waiting = FindWaiting(seen.Exchanges, seen.Now);

    private readonly List<RequestSample> accepted = [.. seen.Baseline.Urls.Where(url => url.IsDelivered)
        .SelectMany(url => seen.GetRequests(url).Where(url.IsAccepted)).Where(seen.Covers)];

    /// <summary>Says how many of the accepted jobs no worker took; null without <c>{id}</c>, or if all were taken.</summary>
    public string? DescribeUntaken() => accepted.Count(request => waiting.Contains(request.Number)) is > 0 and var count
        ? $"{count} of {accepted.Count} were never taken" : null;

    /// <summary>Counts the jobs that were waiting in Redis when it lost its data.</summary>
    /// <param name="exchanges">All since the application's start, because a backlog may be older than the scenario.</param>
    public static Cost? DescribeErased(Observation seen, IReadOnlyList<Exchange> exchanges) =>
        HasJobs(seen.Baseline) && FindWaiting(exchanges, seen.BeganAt).Count is > 0 and var count
            ? new($"The restart erased {Wording.Count(count, "job")} that Redis had accepted and no worker had taken.") : null;

    /// <summary>A queue from which nothing was taken, before the fault or since, is a doubt unless the user expects no worker.</summary>
    public Remark? DescribeUnread()
    {
        var fetches = seen.Exchanges.Where(fetch => seen.Baseline.UnreadPushes.All(push => push.Activity != fetch.Activity)).ToList();
        var pushes = seen.Baseline.UnreadPushes.Where(push => !fetches.Exists(fetch => QueueRules.MayHaveTaken(fetch, push)))
            .Select(push => $"{push.Activity}").ToList();
        if (pushes is [])
        {
            return null;
        }
        var unread = $"No worker took what the application queued with {Wording.Join(pushes, MaxNamed)}.";
        if (seen.Options.ExpectsNoWorker)
        {
            return new Cost($"{unread} With --no-worker, the verdict does not cover those jobs.");
        }
        var remedy = seen.Options.Workers is []
            ? "Start the worker with --worker COMMAND. If this service only produces, add --no-worker."
            : $"Let the worker read that queue, or add --ignore '{pushes[0]}'.";
        return new Doubt(unread, remedy);
    }

    /// <summary>A backlog is no failure. It is not mentioned if the worker was not due yet for any of its jobs.</summary>
    public Cost? DescribeBacklog()
    {
        var due = seen.Now - seen.Baseline.Workers.Select(worker => worker.MaxPause).DefaultIfEmpty().Max();
        var from = seen.Scenario.LosesData ? seen.BeganAt : TimeSpan.Zero;
        var backlog = accepted.FindAll(request => request.StartedAt >= from && waiting.Contains(request.Number));
        return HasJobs(seen.Baseline) && backlog.Exists(request => request.EndedAt < due)
            ? new($"{backlog.Count} of the {accepted.Count} jobs that were accepted in this scenario were still waiting at its end.")
            : null;
    }

    /// <summary>Redis keeps no message, so one that is published while the application's subscriber is away is gone.</summary>
    public Cost? DescribeUndelivered()
    {
        var channels = seen.Baseline.Expectations.Where(expected => expected.Kind == ActivityKind.Subscription).ToList();
        var messages = seen.Exchanges
            .Where(exchange => exchange is { IsPublish: true, Succeeded: true } && channels.Exists(
                channel => FileSystemName.MatchesSimpleExpression(channel.Pattern, exchange.Activity.Target, ignoreCase: false)))
            .ToList();
        var lost = messages.Where(message => message.IsEmpty).Sum(message => message.Count);
        return lost == 0 ? null : new($"{lost} of {messages.Sum(message => message.Count)} published messages reached no subscriber.");
    }

    private static bool HasJobs(Baseline baseline) => baseline.Workers.Any() && baseline.Urls.Any(url => url.IsDelivered);

    /// <summary>Returns the tokens that were written before that time, and have not come back since.</summary>
    private static HashSet<long> FindWaiting(IReadOnlyList<Exchange> exchanges, TimeSpan until) =>
    [
        .. exchanges.Where(exchange => exchange.WasApplied && exchange.SentAt <= until).SelectMany(write => write.Tokens)
            .Except(exchanges.SelectMany(exchange => exchange.Taken)),
    ];
}
