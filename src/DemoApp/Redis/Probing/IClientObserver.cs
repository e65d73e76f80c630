using StackExchange.Redis;

namespace DemoApp.Redis.Probing;

/// <summary>Follows the other clients of each site's database, on the connection and at the pace of <see cref="ReplicationWatch"/>.</summary>
internal interface IClientObserver
{
    /// <summary>The timestamp at which somebody last read the results. Polling is frequent for a while after it.</summary>
    long AskedAt { get; }

    Task LookAsync(string site, IDatabase database);

    /// <summary>Is called in place of <see cref="LookAsync"/> while the site's database cannot be reached.</summary>
    void Lost(string site);
}
