using System.Net.Sockets;
using DemoApp.Features.Strategies;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using StackExchange.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>The experiment's connections to one Service. They open in the background, and the shop uses none of them.</summary>
internal sealed class ConnectionSet : IAsyncDisposable
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>A Service forwards to a new endpoint a moment after Kubernetes lists it.</summary>
    private static readonly TimeSpan ProxyDelay = TimeSpan.FromMilliseconds(500);

    private readonly CancellationTokenSource closed = new();
    private readonly TimeProvider time;
    private readonly Task<Connection[]> opening;

    public ConnectionSet(SiteConfig site, ConnectionKind kind, int count, TimeProvider time)
    {
        this.time = time;
        // The connections outlive the presenter's request, so they stay out of its trace.
        using var detached = ExecutionContext.SuppressFlow();
        opening = Task.Run(() => OpenAsync(site, kind, count));
        Databases = [.. Enumerable.Range(0, count).Select(GetDatabaseAsync)];
    }

    /// <summary>A task stays pending while its connection waits for the reply to its handshake.</summary>
    public ImmutableArray<Task<IDatabase>> Databases { get; }

    public static string FindService(ConnectionKind kind) =>
        kind is ConnectionKind.Kept or ConnectionKind.Reconnecting ? TestdbRoute.Federated : TestdbRoute.Own;

    public async ValueTask DisposeAsync()
    {
        await closed.CancelAsync();
        await ((Task)opening).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (opening.IsCompletedSuccessfully)
        {
            await Task.WhenAll((await opening).Select(connection => connection.CloseAsync()));
        }
        closed.Dispose();
    }

    private static void Configure(ConfigurationOptions settings, ConnectionKind kind)
    {
        // After a restart in the outage, the first request waits for the connect, and each attempt would add to that.
        settings.ConnectRetry = 1;
        if (kind == ConnectionKind.Kept)
        {
            // By default, the library replaces a silent connection after five seconds.
            settings.ConnectTimeout = (int)TimeSpan.FromHours(2).TotalMilliseconds;
        }
        else if (kind != ConnectionKind.Defaults)
        {
            ClientOptions.Apply(settings);
        }
    }

    /// <returns>Null while the Service's address or password is not known, as just after a restart.</returns>
    private static ConfigurationOptions? FindSettings(SiteConfig site, string service)
    {
        try
        {
            return site.TargetsOf(service, [site]) is [var target] ? DefaultsStrategy.CreateSettings(target.Access) : null;
        }
        catch (AccessException)
        {
            return null;
        }
    }

    /// <summary>They connect in one go, so a Service that takes its endpoints in turn gives neighbours different ones.</summary>
    private async Task<Connection[]> OpenAsync(SiteConfig site, ConnectionKind kind, int count)
    {
        if (kind == ConnectionKind.Kept)
        {
            await Task.Delay(ProxyDelay, time, closed.Token);
        }

        ConfigurationOptions? settings;
        while ((settings = FindSettings(site, FindService(kind))) is null)
        {
            await Task.Delay(RetryInterval, time, closed.Token);
        }

        Configure(settings, kind);
        return [.. Enumerable.Range(0, count).Select(_ => new Connection(settings.Clone()))];
    }

    private async Task<IDatabase> GetDatabaseAsync(int index)
    {
        var connections = await opening;
        return (await connections[index].Connecting).GetDatabase();
    }

    /// <summary>The library cannot cancel a connect, and hands out its multiplexer early only when an attempt has ended.</summary>
    private sealed class Connection
    {
        private volatile Socket? socket;
        private volatile bool isClosed;

        public Connection(ConfigurationOptions settings)
        {
            settings.BeforeSocketConnect += (_, type, opened) =>
            {
                if (type == ConnectionType.Interactive)
                {
                    socket = opened;
                }
                if (isClosed)
                {
                    opened.Dispose();
                }
            };
            settings.ConnectionAttemptCompleted += (sender, _) =>
            {
                if (isClosed && sender is ConnectionMultiplexer multiplexer)
                {
                    multiplexer.Dispose();
                }
            };
            Connecting = ConnectionMultiplexer.ConnectAsync(settings);
        }

        public Task<ConnectionMultiplexer> Connecting { get; }

        public async Task CloseAsync()
        {
            if (Connecting.IsCompletedSuccessfully)
            {
                await using var multiplexer = await Connecting;
                await multiplexer.CloseAsync(allowCommandsToComplete: false);
                return;
            }

            isClosed = true;
            socket?.Dispose();
            _ = FailFastConnector.AbandonAsync(Connecting);
        }
    }
}
