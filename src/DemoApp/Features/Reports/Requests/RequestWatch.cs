using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Requests;

/// <summary>
/// Counts attendees' requests to a shop by what they got in the end. Must be outside of the border where errors become answers.
/// </summary>
internal sealed class RequestWatch(RequestDelegate next, RequestTallies tallies, TestdbSites sites, TimeProvider time)
{
    public Task InvokeAsync(HttpContext context) =>
        tallies.Find(context.Request.Path.Value ?? "") is { } tally && !context.Request.IsFromFrame()
            ? CountAsync(context, tally) : next(context);

    private async Task CountAsync(HttpContext context, RequestTally tally)
    {
        var started = time.GetTimestamp();
        var site = sites.Find(tally.Site)!;
        var before = site.Route.Service;
        await next(context);
        // If the route changed meanwhile, a failure came from the old one and a page from the new one. That page is the failover.
        var way = context.Response.ShownStatus() >= 500 ? before : site.Route.Service;
        // Who left has not seen what would have come.
        if (!context.RequestAborted.IsCancellationRequested
            && tally.Count(context.Response.ShownStatus(), time.GetElapsedTime(started), way) is { } turn)
        {
            tallies.Tell(turn);
        }
    }
}
