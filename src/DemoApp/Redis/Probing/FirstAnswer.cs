using DemoApp.Redis.Connections;

namespace DemoApp.Redis.Probing;

/// <summary>
/// Overlapping PINGs on fresh sockets until the first is answered: none waits for the one before it. A silent database has one more PING
/// that is never given up: when that connection is answered or ends, the silence may be over, and a fresh PING is sent at once.
/// </summary>
internal static class FirstAnswer
{
    /// <summary>So long the patient PING waits before it is sent again.</summary>
    private static readonly TimeSpan Patient = TimeSpan.FromHours(1);

    /// <param name="told">Awaited with each result that is no answer.</param>
    public static async Task<PingResult> WaitAsync(
        TestdbAccess access, Func<PingResult, Task> told, OutageBackoff pace, TestdbOptions options, TimeProvider time,
        CancellationToken cancellationToken)
    {
        using var others = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var underway = new List<Task<PingResult>>();
        Task<PingResult>? second = null, patient = null;
        try
        {
            while (true)
            {
                underway.Add(AskAsync(options.ProbeLimit));
                var pause = pace.WaitAsync(cancellationToken);
                while (!pause.IsCompleted)
                {
                    var first = await Task.WhenAny([pause, .. underway]);
                    if (first is not Task<PingResult> answer)
                    {
                        break;
                    }
                    underway.Remove(answer);
                    var result = await answer;
                    if (answer == patient)
                    {
                        patient = null;
                        underway.Add(AskAsync(options.ProbeLimit));
                        continue;
                    }
                    if (result.IsServing)
                    {
                        return result;
                    }
                    if (result.Cut && answer != second)
                    {
                        underway.Add(second = AskAsync(options.ProbeLimit));
                        continue;
                    }
                    if (result.Status == TestdbStatus.Silent && patient is null)
                    {
                        underway.Add(patient = AskAsync(Patient));
                    }
                    await told(result);
                }
                await pause;
            }
        }
        finally
        {
            await others.CancelAsync();
            await ((Task)Task.WhenAll(underway)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Task<PingResult> AskAsync(TimeSpan limit) => RawPing.SendAsync(access, null, limit, time, others.Token);
    }
}
