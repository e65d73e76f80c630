using StackExchange.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Sends one request over a participant's connection, and throws if it gets no reply.</summary>
internal delegate Task ExperimentClient(Task<IDatabase> connected);

/// <summary>
/// The experiment's calls. This file is embedded, and the stage shows each slide's regions, with the lines that end in "new" marked.
/// Keep their lines short.
/// </summary>
internal static class ExperimentClients
{
    /// <summary>Nobody writes this key, so a request changes nothing and reads nobody's data.</summary>
    private const string Key = "shop:experiment";

    /// <summary>Only the connection's own options limit this call.</summary>
    public static async Task ReadAsync(Task<IDatabase> connected)
    {
        var db = await connected;
        #region defaults
        await db.Strings.GetAsync(Key); // new
        #endregion
    }

    /// <summary>A connect takes no cancellation token, so WaitAsync ends the wait for one.</summary>
    public static async Task ReadWithinOneSecondAsync(Task<IDatabase> connected)
    {
        #region one-connection
        using var timeout = new CancellationTokenSource(1000);
        var db = await connected.WaitAsync(timeout.Token); // new
        await db.Strings.GetAsync(Key, cancellationToken: timeout.Token);
        #endregion
    }
}
