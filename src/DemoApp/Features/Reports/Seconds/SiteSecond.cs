using System.Collections.Immutable;
using DemoApp.Features.Reports.Requests;

namespace DemoApp.Features.Reports.Seconds;

/// <summary>One second of one site.</summary>
/// <param name="P50">Milliseconds; null without a request.</param>
/// <param name="LagMs">How far the furthest peer is behind its database; null: not known.</param>
/// <param name="Backlog">What was sent to peers and not acknowledged; null: not known.</param>
internal readonly record struct SiteSecond(RequestCounts Requests, float? P50, float? P99, int? LagMs, long? Backlog);

/// <param name="At">Its begin, in seconds since 1970.</param>
internal readonly record struct Second(long At, ImmutableArray<SiteSecond> Sites);
