using System.Globalization;
using System.Net;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Section <c>Limits</c>: the request rate allowed to one client address. The defaults fit 300 phones behind one address, each of which
/// opens the page with about ten requests and refreshes it a few times a second.
/// </summary>
internal sealed class RateLimitOptions
{
    public int RequestsPerSecond { get; set; } = 1_500;

    public int Burst { get; set; } = 6_000;
}

/// <summary>Configures the framework's rate limiter with a token bucket for each client address.</summary>
internal static class RateLimiting
{
    public static IServiceCollection AddClientRateLimiter(this IServiceCollection services)
    {
        services.AddOptions<RateLimitOptions>().Configure<IConfiguration>(Bind).ValidateOnStart();
        // The middleware does not dispose of its global limiter, so the container owns it.
        services.AddSingleton(provider => CreateLimiter(provider.GetRequiredService<IOptions<RateLimitOptions>>().Value));
        services.AddOptions<RateLimiterOptions>()
            .Configure<PartitionedRateLimiter<HttpContext>>((options, limiter) => options.GlobalLimiter = limiter);
        return services.AddRateLimiter(options =>
        {
            options.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
            // The response has no body yet: FailuresMiddleware adds the page or the problem document.
            options.OnRejected = (context, _) =>
            {
                context.HttpContext.Response.Headers.RetryAfter = "1";
                context.HttpContext.Response.Headers.CacheControl = "no-store";
                return ValueTask.CompletedTask;
            };
        });
    }

    /// <summary>The framework's binder would report a value that is no number by its .NET type, not by what is allowed.</summary>
    private static void Bind(RateLimitOptions options, IConfiguration configuration)
    {
        const int max = 1_000_000;
        var errors = new List<string>();
        options.RequestsPerSecond = Read("Limits:RequestsPerSecond") ?? options.RequestsPerSecond;
        options.Burst = Read("Limits:Burst") ?? options.Burst;
        if (errors.Count > 0)
        {
            throw new OptionsValidationException("Limits", typeof(RateLimitOptions), errors);
        }

        int? Read(string key)
        {
            var text = configuration[key];
            if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value is >= 1 and <= max)
            {
                return value;
            }
            if (!string.IsNullOrEmpty(text))
            {
                errors.Add($"{key} is '{text}'. Use a whole number from 1 to {max}.");
            }
            return null;
        }
    }

    private static PartitionedRateLimiter<HttpContext> CreateLimiter(RateLimitOptions limits)
    {
        Func<IPAddress, TokenBucketRateLimiterOptions> bucket = _ => new()
        {
            TokenLimit = limits.Burst,
            TokensPerPeriod = limits.RequestsPerSecond,
            ReplenishmentPeriod = TimeSpan.FromSeconds(1),
        };
        return PartitionedRateLimiter.Create<HttpContext, IPAddress>(http => ClientAddress.Counted(http) is { } client
            ? RateLimitPartition.GetTokenBucketLimiter(client, bucket)
            : RateLimitPartition.GetNoLimiter(IPAddress.Loopback));
    }
}
