using DemoApp.Platform;
using DemoApp.Redis.Probing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace DemoApp.Features.Applications;

internal static class ApplicationEndpoints
{
    public static void AddApplications(this IServiceCollection services)
    {
        services.AddSingletonWithRunningClock<ApplicationRegistry>();
        services.AddSingleton<IClientObserver>(provider => provider.GetRequiredService<ApplicationRegistry>());
    }

    public static void MapApplications(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/v1/applications", (ApplicationRegistry registry, HttpContext http) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(registry.Ask().Select(ApplicationView.Of).ToArray());
        }).WithTags("Clusters").WithSummary("Returns the applications that use each testdb, and how they handled the last outage.");
}

/// <param name="Site">The cluster whose testdb the application uses.</param>
/// <param name="Name">The name that its connections are grouped under.</param>
/// <param name="Library">Its Redis client, if that has named itself.</param>
/// <param name="Connections">How many connections it has open.</param>
/// <param name="CommandsPerSecond">Its rate of commands. Null if the database cannot tell.</param>
/// <param name="GoneSince">When the application lost its last connection; null while it is connected or sends commands.</param>
/// <param name="BackAfterSeconds">
/// The time from testdb's recovery until it reconnected; null if it never disconnected or is not back.
/// </param>
/// <param name="IsOwn">Whether the application is this shop, which serves as the baseline.</param>
/// <param name="SeenAt">The time of the last poll, successful or not.</param>
/// <param name="Outage">The application's last outage, or null.</param>
/// <param name="Finding">Explains the application's behaviour and names the client setting behind it; null if there is no finding.</param>
/// <param name="Failover">Its last client-side failover away from this cluster, or null.</param>
internal sealed record ApplicationView(
    string Site, string Name, string? Library, int Connections, double? CommandsPerSecond, DateTimeOffset? GoneSince, double? BackAfterSeconds,
    bool IsOwn, DateTimeOffset SeenAt, ApplicationOutageView? Outage, string? Finding, ApplicationFailover? Failover = null)
{
    public static ApplicationView Of(ApplicationStatus status) => new(
        status.Site, status.Name, status.Library, status.Connections, status.CommandsPerSecond, status.GoneSince,
        status.Outage?.BackAfter?.TotalSeconds,
        status.Name == ApplicationStatus.Own, status.At, status.Outage is { } outage ? ApplicationOutageView.Of(outage) : null,
        BehaviourWords.Describe(status), status.Failover);
}

/// <summary>An application's outage, with durations in seconds. A value is null if the database cannot tell.</summary>
/// <param name="BeganAt">When testdb stopped serving.</param>
/// <param name="EndedAt">When testdb recovered; null while it is down.</param>
/// <param name="RefusedSeconds">How long testdb refused connections.</param>
/// <param name="SilentSeconds">How long testdb accepted connections without responding.</param>
/// <param name="FailingSeconds">How long testdb responded with errors.</param>
/// <param name="Unanswered">The number of connections with a request that got no response.</param>
/// <param name="LongestWaitSeconds">The longest wait on one of those connections.</param>
/// <param name="GaveUp">Whether the application closed that connection itself; false if it was still waiting when testdb recovered.</param>
/// <param name="Errors">The number of error replies caused by the database's state.</param>
internal sealed record ApplicationOutageView(
    DateTimeOffset BeganAt, DateTimeOffset? EndedAt, double RefusedSeconds, double SilentSeconds, double FailingSeconds,
    int? Unanswered, double? LongestWaitSeconds, bool? GaveUp, int? Errors)
{
    public static ApplicationOutageView Of(ApplicationOutage outage) => new(
        outage.Site.BeganAt, outage.Site.EndedAt, outage.Site.Refused.TotalSeconds, outage.Site.Silent.TotalSeconds,
        outage.Site.Failing.TotalSeconds, outage.Unanswered, outage.LongestWait?.TotalSeconds, outage.GaveUp, outage.Errors);
}
