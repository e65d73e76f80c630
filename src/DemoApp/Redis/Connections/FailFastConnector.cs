using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>
/// Opens a multiplexer, and fails as soon as its first attempt has failed. The library would wait for the whole ConnectTimeout, so a
/// refused port would look like a silent database.
/// </summary>
internal static class FailFastConnector
{
    /// <param name="settings">Gets an event handler, so pass a copy.</param>
    public static async Task<ConnectionMultiplexer> ConnectAsync(ConfigurationOptions settings)
    {
        var refusal = new TaskCompletionSource<ConnectionAttemptCompletedEventArgs>(TaskCreationOptions.RunContinuationsAsynchronously);
        ConnectionMultiplexer? refused = null;
        settings.ConnectionAttemptCompleted += (sender, attempt) =>
        {
            // The library ends a connect by itself if the password is rejected, and goes on if the server needs none.
            var isAboutPassword = attempt is
            {
                Stage: ConnectionAttemptStage.Handshake, FailureType: ConnectionFailureType.AuthenticationFailure,
            };
            if (attempt is { SequenceNumber: 1, IsSuccess: false } && !isAboutPassword)
            {
                refused = sender as ConnectionMultiplexer;
                refusal.TrySetResult(attempt);
            }
        };

        var connecting = ConnectionMultiplexer.ConnectAsync(settings);
        if (await Task.WhenAny(connecting, refusal.Task) == connecting)
        {
            return await connecting;
        }

        // Otherwise it would go on connecting in the background.
        await refused!.DisposeAsync();
        _ = AbandonAsync(connecting);
        var failed = await refusal.Task;
        throw new RedisConnectionException(failed.FailureType, CommandFlags.None, "The connect has failed.", failed.Exception);
    }

    /// <summary>Closes the multiplexer of a connect that nobody waits for, should it still succeed.</summary>
    public static async Task AbandonAsync(Task<ConnectionMultiplexer> connecting)
    {
        try
        {
            await (await connecting).DisposeAsync();
        }
        catch (Exception error) when (error is RedisException or TimeoutException or ObjectDisposedException)
        {
            // Nobody needs to know why it has failed.
        }
    }
}
