using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Platform.Edge;

namespace DemoApp.Platform.Errors;

/// <summary>One failure as its page and its problem document tell it.</summary>
/// <param name="Status">HTTP status code.</param>
/// <param name="Site">The cluster whose service failed; null when no service did.</param>
/// <param name="Since">Since when it fails.</param>
/// <param name="Message">For people: about a rejected request, or a database that answers and cannot serve.</param>
/// <param name="Form">The fields that were posted and are offered again.</param>
internal sealed record Failure(
    FailureKind Kind, int Status, string TraceId, DateTimeOffset At, string? Site = null, string? Service = null,
    DateTimeOffset? Since = null, string? Message = null, string? FormAction = null,
        ImmutableArray<KeyValuePair<string, string>> Form = default)
{
    /// <summary>The route that is no service of any site.</summary>
    private const string Group = "group";

    public RequestFacts? Request { get; init; }

    /// <inheritdoc cref="OutageException.WasSeenAtStart"/>
    public bool WasSeenAtStart { get; init; }

    /// <summary>Redis is to blame, and the page returns when it is back.</summary>
    public bool IsOutage => Kind is FailureKind.NotReachable or FailureKind.NoAnswer;

    public string Title => (Kind, Status) switch
    {
        (FailureKind.NotReachable, _) => Message is null ? "Redis is not reachable" : "Redis is failing",
        (FailureKind.NoAnswer, _) => "gateway timeout",
        (_, 503) => "too many visitors",
        (FailureKind.Unexpected, _) => "this page failed",
        (_, 404) => "page not found",
        (_, 401) => "sign in first",
        (_, 403) => "not allowed",
        (_, 405) => "method not allowed",
        (_, 413) => "request too large",
        (_, 429) => "too many requests",
        _ => "request rejected",
    };

    public string Sentence => Message ?? Words.ToString(CultureInfo.InvariantCulture);

    /// <summary>The sentence where there is no message. Its arguments are names of services and clusters, which a page shows in another face.</summary>
    public FormattableString Words => (Kind, Service, Status) switch
    {
        (FailureKind.NotReachable, Group, _) => $"{Site} cannot connect to any database in the group.",
        (FailureKind.NotReachable, _, _) => $"Cannot connect to {Service} in {Site}.",
        (FailureKind.NoAnswer, Group, _) => $"No database in the group responds to {Site} in time.",
        (FailureKind.NoAnswer, _, _) => $"{Service} in {Site} accepts connections but does not reply.",
        (_, _, 503) => $"The demo is full right now. Try again in a few seconds.",
        (FailureKind.Unexpected, _, _) => $"This is a bug in the application. Search its log for the trace ID.",
        (_, _, 400) => $"The URL or the body has an invalid value. Nothing was changed. See /swagger.",
        (_, _, 404) => $"Nothing here.",
        (_, _, 405) => $"This URL does not support that HTTP method.",
        (_, _, 413) => $"The body is larger than {ServerLimits.LargestBody / 1024} KiB.",
        (_, _, 415) => $"This URL does not support that Content-Type. Send JSON, with Content-Type: application/json.",
        (_, _, 429) => $"Too many requests. Try again in a moment.",
        _ => $"The request was rejected. Nothing was changed.",
    };
}
