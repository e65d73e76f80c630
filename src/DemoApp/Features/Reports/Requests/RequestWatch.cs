using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Requests;

/// <summary>
/// Counts attendees' requests to a shop by what they got in the end. Must be outside of the border where errors become answers.
/// </summary>
internal sealed class RequestWatch(RequestDelegate next, RequestTallies tallies, TestdbSites sites, TimeProvider time)
{
    public Task InvokeAsync(HttpContext context)
    {
        if (tallies.Find(context.Request.Path.Value ?? "") is { } tally && !context.Request.IsFromFrame())
        {
            CountBeforeResponse(context, tally);
        }
        return next(context);
    }

    /// <summary>Once a client has its page, it may close the connection or stop DemoApp, so a later count could be lost.</summary>
    private void CountBeforeResponse(HttpContext context, RequestTally tally)
    {
        var started = time.GetTimestamp();
        var site = sites.Find(tally.Site)!;
        var before = site.Route.Service;
        context.Response.OnStarting(() =>
        {
            var status = context.Response.ShownStatus();
            // If the route changed meanwhile, a failure came from the old one and a page from the new one. That page is the failover.
            var way = status >= 500 ? before : site.Route.Service;
            var hasClientLeft = context.RequestAborted.IsCancellationRequested;
            if (!hasClientLeft && tally.Count(status, time.GetElapsedTime(started), way) is { } turn)
            {
                tallies.Tell(turn);
            }
            return Task.CompletedTask;
        });
    }
}
