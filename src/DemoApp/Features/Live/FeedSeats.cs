using System.Net;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace DemoApp.Features.Live;

/// <summary>
/// How many follow the feed at once: in all, and from one address, behind which a whole room may be. Each costs about 30 KB while it
/// keeps up, and is cut off when it does not.
/// </summary>
internal sealed class FeedSeats
{
    private const int Most = 10_000;
    private const int MostOfOne = 2_000;
    private readonly Lock gate = new();
    private readonly Dictionary<IPAddress, int> taken = [];
    private int all;

    public bool TryTake(IPAddress? client)
    {
        lock (gate)
        {
            if (all >= Most || (client is not null && taken.GetValueOrDefault(client) >= MostOfOne))
            {
                return false;
            }
            all++;
            if (client is not null)
            {
                taken[client] = taken.GetValueOrDefault(client) + 1;
            }
            return true;
        }
    }

    public void Free(IPAddress? client)
    {
        lock (gate)
        {
            all--;
            if (client is not null && --taken[client] == 0)
            {
                taken.Remove(client);
            }
        }
    }

    /// <summary>Holds a seat for as long as the request lasts; without one the answer is 429.</summary>
    public static void Need(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = async http =>
        {
            var seats = http.RequestServices.GetRequiredService<FeedSeats>();
            var client = ClientAddress.Counted(http);
            if (!seats.TryTake(client))
            {
                http.Response.StatusCode = StatusCodes.Status429TooManyRequests;
                http.Response.Headers.RetryAfter = "10";
                return;
            }
            try
            {
                await next(http);
            }
            finally
            {
                seats.Free(client);
            }
        };
    }
}
