namespace DemoApp.Features.Reports.Model;

/// <summary>Requests of a site by what they got.</summary>
/// <param name="Refused">500.</param>
/// <param name="Silent">504.</param>
/// <param name="Busy">429.</param>
internal readonly record struct RequestCounts(int Ok, int Refused, int Silent, int Busy, int Other)
{
    public int Total => Ok + Refused + Silent + Busy + Other;

    public static RequestCounts Sum(IEnumerable<RequestCounts> all) => all.Aggregate(default(RequestCounts), (sum, next) => sum + next);

    public static RequestCounts From(int[]? counts) =>
        counts is [var ok, var refused, var silent, var busy, var other] ? new(ok, refused, silent, busy, other) : default;

    public int[] ToArray() => [Ok, Refused, Silent, Busy, Other];

    public RequestCounts With(int status) => status switch
    {
        < 400 => this with { Ok = Ok + 1 },
        StatusCodes.Status500InternalServerError => this with { Refused = Refused + 1 },
        StatusCodes.Status504GatewayTimeout => this with { Silent = Silent + 1 },
        StatusCodes.Status429TooManyRequests => this with { Busy = Busy + 1 },
        _ => this with { Other = Other + 1 },
    };

    public static RequestCounts operator +(RequestCounts a, RequestCounts b) =>
        new(a.Ok + b.Ok, a.Refused + b.Refused, a.Silent + b.Silent, a.Busy + b.Busy, a.Other + b.Other);
}
