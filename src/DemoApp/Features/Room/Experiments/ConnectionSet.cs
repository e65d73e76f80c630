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

    private ConnectionSet(SiteConfig site, string service, int count, Action<ConfigurationOptions> configure, TimeProvider time)
    {
        this.time = time;
        // The connections outlive the presenter's request, so they stay out of its trace.
        using var detached = ExecutionContext.SuppressFlow();
        opening = Task.Run(() => OpenAsync(site, service, count, configure));
        Databases = [.. Enumerable.Range(0, count).Select(GetDatabaseAsync)];
    }

    /// <summary>A task stays pending while its connection waits for the reply to its handshake.</summary>
    public ImmutableArray<Task<IDatabase>> Databases { get; }

    /// <summary>Opens one multiplexer to the site's own database, with the library's default settings.</summary>
    public static ConnectionSet OpenOwn(SiteConfig site, TimeProvider time) => new(site, TestdbRoute.Own, count: 1, _ => { }, time);

    /// <summary>Opens connections that each keep the endpoint which the federated Service has chosen for them.</summary>
    public static ConnectionSet OpenFederated(SiteConfig site, TimeProvider time) =>
        new(site, TestdbRoute.Federated, count: 16, KeepOneSocket, time);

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

    /// <summary>By default the library needs two sockets to answer, and replaces a silent one after five seconds.</summary>
    private static void KeepOneSocket(ConfigurationOptions settings)
    {
        settings.ConfigurationChannel = "";
        settings.ConnectTimeout = (int)TimeSpan.FromHours(2).TotalMilliseconds;
        settings.ConnectRetry = 1;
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
    private async Task<Connection[]> OpenAsync(SiteConfig site, string service, int count, Action<ConfigurationOptions> configure)
    {
        if (service == TestdbRoute.Federated)
        {
            await Task.Delay(ProxyDelay, time, closed.Token);
        }

        ConfigurationOptions? settings;
        while ((settings = FindSettings(site, service)) is null)
        {
            await Task.Delay(RetryInterval, time, closed.Token);
        }

        configure(settings);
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
