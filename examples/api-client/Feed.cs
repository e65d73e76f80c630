using System.Text.Json.Nodes;
using Microsoft.AspNetCore.SignalR.Client;

namespace ApiClient;

internal static class Feed
{
    /// <summary>Prints a cluster's health whenever something in that cluster changes.</summary>
    public static async Task FollowAsync(string url, CancellationToken stop)
    {
        await using var hub = new HubConnectionBuilder().WithUrl($"{url}/hubs/live").Build();
        await hub.StartAsync(stop);
        string? after = null; // To resume, pass the id of the last message.
        await foreach (var message in hub.StreamAsync<JsonNode>("Feed", after, stop))
        {
            if (message["cluster"] is { } cluster)
            {
                Console.WriteLine($"{cluster["name"]} is {cluster["health"]}");
            }
        }
    }
}
