namespace DemoApp.Tester.Servers;

/// <summary>The database behind the proxies: testdb, a program that the test starts, or a server of the user's.</summary>
internal interface IRedisServer : IAsyncDisposable
{
    /// <summary>Its name in messages, without credentials.</summary>
    string Name { get; }

    /// <summary>Whether each cluster has a database of its own. Otherwise all addresses lead to one server.</summary>
    bool IsReplicated { get; }

    /// <summary>What the test's own commands sign in with; null if they need nothing, or bring the user's credentials.</summary>
    string? Password { get; }

    /// <exception cref="AppTestException">It cannot be started.</exception>
    Task StartAsync(CancellationToken ct);

    Task<Stream> ConnectAsync(int cluster, CancellationToken ct);

    /// <summary>Restarts the first cluster's database. A server of the user's keeps running, and keeps its data.</summary>
    Task RestartAsync(bool losesData, CancellationToken ct);
}
