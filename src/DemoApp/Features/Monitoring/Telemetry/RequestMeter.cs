using System.Diagnostics;
using DemoApp.Features.Reports.Requests;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>Measures every request of a site. Must be outside of the border where errors become answers.</summary>
internal sealed class RequestMeter(
    RequestDelegate next, RequestTallies tallies, TestdbSites sites, RequestInstruments instruments, TimeProvider time)
{
    public Task InvokeAsync(HttpContext context) =>
        tallies.Find(context.Request.Path.Value ?? "") is { } tally ? MeasureAsync(context, tally.Site) : next(context);

    private async Task MeasureAsync(HttpContext context, string site)
    {
        var started = time.GetTimestamp();
        var route = sites.Find(site)!.Route.Service;
        Activity.Current?.SetTag("demoapp.site", site).SetTag("demoapp.route", route);
        var outcome = "failed";
        try
        {
            await next(context);
            outcome = OutcomeOf(context);
        }
        finally
        {
            Activity.Current?.SetTag("demoapp.outcome", outcome);
            instruments.Answered(site, route, outcome, time.GetElapsedTime(started));
        }
    }

    private static string OutcomeOf(HttpContext context) => (FailureMark.Of(context), context.Response.ShownStatus()) switch
    {
        _ when context.RequestAborted.IsCancellationRequested => "left",
        (FailureKind.NotReachable, _) => "not_reachable",
        (FailureKind.NoAnswer, _) => "no_answer",
        (_, < 400) => "ok",
        (_, StatusCodes.Status429TooManyRequests) => "busy",
        (_, < 500) => "rejected",
        _ => "failed",
    };
}
