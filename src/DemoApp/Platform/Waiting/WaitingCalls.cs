using System.Globalization;
using System.Net.Http.Headers;
using System.Threading.RateLimiting;

namespace DemoApp.Platform.Waiting;

/// <summary>Holds back the response of a call that has <c>Prefer: wait=SECONDS</c> (RFC 7240), so that a script need not poll.</summary>
internal sealed class WaitingCalls(IHostApplicationLifetime lifetime, TimeProvider time)
{
    public const string Header = "Prefer";
    public const int MaxSeconds = 3600;
    private const int MaxCalls = 200;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Signed-in callers have their own places, so that attendees cannot use them up.</summary>
    private readonly KeyedLimiter<bool> places = new(_ => new ConcurrencyLimiter(new() { PermitLimit = MaxCalls }));

    /// <summary>
    /// Returns when <paramref name="hasEnded"/> is true, when the caller's time is up, or when DemoApp stops. It returns at once if the
    /// caller does not want to wait, or if too many calls are waiting: RFC 7240 forbids an error for a preference that is not applied.
    /// </summary>
    /// <returns>Whether the preference was applied.</returns>
    public async Task<bool> WaitAsync(HttpContext http, Func<Task<bool>> hasEnded)
    {
        if (ReadSeconds(http.Request.Headers) is not { } seconds)
        {
            return false;
        }

        using var place = places.AttemptAcquire(http.User.Identity?.IsAuthenticated == true);
        if (!place.IsAcquired)
        {
            return false;
        }

        http.Response.Headers["Preference-Applied"] = $"wait={seconds}";
        using var interrupted = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, lifetime.ApplicationStopping);
        using var timeout = new LinkedTimeout(TimeSpan.FromSeconds(seconds), time, interrupted.Token);
        while (!timeout.IsCancellationRequested && !await hasEnded())
        {
            await Task.Delay(PollInterval, time, timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return true;
    }

    /// <returns>Null if the first preference named wait is missing, or is not a whole number.</returns>
    private static int? ReadSeconds(IHeaderDictionary headers)
    {
        foreach (var text in headers.GetCommaSeparatedValues(Header))
        {
            if (NameValueWithParametersHeaderValue.TryParse(text, out var preference)
                && preference.Name.Equals("wait", StringComparison.OrdinalIgnoreCase))
            {
                var isNumber = ulong.TryParse(preference.Value?.Trim('"'), CultureInfo.InvariantCulture, out var seconds);
                return isNumber ? (int)Math.Min(seconds, MaxSeconds) : null;
            }
        }

        return null;
    }
}
