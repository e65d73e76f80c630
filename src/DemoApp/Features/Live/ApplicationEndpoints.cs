using DemoApp.Redis.Applications;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace DemoApp.Features.Live;

internal static class ApplicationEndpoints
{
    public static void MapApplications(this IEndpointRouteBuilder app) => app.MapGet("/api/v1/applications", (ApplicationRegistry book, HttpContext http) =>
    {
        http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Ok(book.Ask().Select(ApplicationView.Of).ToArray());
    }).WithTags("Clusters").WithSummary("Returns the applications that use each testdb, and how they came through the last outage.");
}

/// <param name="Site">The cluster whose testdb it uses.</param>
/// <param name="GoneSince">Since when it has no connection; null: it has.</param>
/// <param name="BackAfterSeconds">How long after testdb's return it was connected again; null: it has not lost it, or is not back.</param>
/// <param name="IsOwn">It is this shop, to compare with.</param>
/// <param name="SeenAt">When testdb was asked, or could not be.</param>
/// <param name="Outage">The last one it came through; null: none was seen.</param>
/// <param name="Finding">What made the difference, and the setting behind it; null: nothing to say, or not yet.</param>
internal sealed record ApplicationView(
    string Site, string Name, string? Library, int Connections, double? CommandsPerSecond, DateTimeOffset? GoneSince, double? BackAfterSeconds,
    bool IsOwn, DateTimeOffset SeenAt, ApplicationOutageView? Outage, string? Finding)
{
    public static ApplicationView Of(ApplicationStatus seen) => new(
        seen.Site, seen.Name, seen.Library, seen.Connections, seen.CommandsPerSecond, seen.GoneSince, seen.Outage?.BackAfter?.TotalSeconds,
        seen.Name == ApplicationStatus.Own, seen.At, seen.Outage is { } outage ? ApplicationOutageView.Of(outage) : null, Redis.Applications.Finding.Of(seen));
}

/// <summary>In seconds. What is null this database does not tell.</summary>
/// <param name="EndedAt">Since when testdb serves again; null: it does not.</param>
/// <param name="RefusedSeconds">For how long testdb refused connections.</param>
/// <param name="SilentSeconds">For how long it accepted them and did not answer.</param>
/// <param name="FailingSeconds">For how long it answered with errors.</param>
/// <param name="Unanswered">Connections on which the application asked something and got no answer.</param>
/// <param name="LongestWaitSeconds">The longest that one of them waited.</param>
/// <param name="GaveUp">It ended that one by itself; false: it still waited when testdb returned.</param>
/// <param name="Errors">That it got because of the state of the database.</param>
internal sealed record ApplicationOutageView(
    DateTimeOffset BeganAt, DateTimeOffset? EndedAt, double RefusedSeconds, double SilentSeconds, double FailingSeconds,
    int? Unanswered, double? LongestWaitSeconds, bool? GaveUp, int? Errors)
{
    public static ApplicationOutageView Of(ApplicationOutage outage) => new(
        outage.Site.BeganAt, outage.Site.EndedAt, outage.Site.Refused.TotalSeconds, outage.Site.Silent.TotalSeconds,
        outage.Site.Failing.TotalSeconds, outage.Unanswered, outage.LongestWait?.TotalSeconds, outage.GaveUp, outage.Errors);
}
