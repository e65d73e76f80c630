using DemoApp.Redis;

namespace DemoApp.Features.Reports.Requests;

/// <summary>Counts every request of a shop by what it got in the end. Must be outside of the border where errors become answers.</summary>
internal sealed class RequestWatch(RequestDelegate next, RequestTallies tallies, TestdbSites sites, TimeProvider time)
{
    public Task InvokeAsync(HttpContext context) =>
        tallies.Find(context.Request.Path.Value ?? "") is { } tally ? CountAsync(context, tally) : next(context);

    private async Task CountAsync(HttpContext context, RequestTally tally)
    {
        var started = time.GetTimestamp();
        var way = sites.Find(tally.Site)!.Route.Service;
        await next(context);
        // Who left has not seen what would have come.
        if (!context.RequestAborted.IsCancellationRequested
            && tally.Count(context.Response.StatusCode, time.GetElapsedTime(started), way) is { } turn)
        {
            tallies.Tell(turn);
        }
    }
}
