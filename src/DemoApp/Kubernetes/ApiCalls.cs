using System.Net;
using System.Text.Json;
using k8s.Autorest;
using k8s.Models;
using Polly;
using Polly.Timeout;

namespace DemoApp.Kubernetes;

/// <summary>
/// Makes single calls to the API server of one cluster. Each has a timeout, and within it is retried after a transient error, so every call
/// must be idempotent. A failure becomes a sentence that names the cluster.
/// </summary>
internal sealed class ApiCalls(ClusterConfig config, ClusterClient client, TimeSpan timeout, TimeProvider time)
{
    // The timeout is outside of the retry, so all attempts together have this much time.
    private readonly ResiliencePipeline pipeline = new ResiliencePipelineBuilder { TimeProvider = time }
        .AddTimeout(timeout)
        .AddRetry(new()
        {
            MaxRetryAttempts = 2,
            Delay = TimeSpan.FromMilliseconds(100),
            BackoffType = DelayBackoffType.Linear,
            ShouldHandle = args => ValueTask.FromResult(IsTransient(args.Outcome.Exception)),
        })
        .Build();

    public ClusterConfig Config => config;

    public k8s.Kubernetes Client => client.Current.Client;

    public TimeProvider Time => time;

    public ApiCalls WithTimeout(TimeSpan other) => new(config, client, other, time);

    /// <param name="what">Names what is asked, for the sentence.</param>
    /// <exception cref="ApiAnswerException">It was refused, or nobody answered within the timeout.</exception>
    public async Task AskAsync(string what, Func<CancellationToken, Task> ask, CancellationToken ct)
    {
        try
        {
            await pipeline.ExecuteAsync(async token => await ask(token), ct);
        }
        catch (Exception e) when (Translate(what, e, ct) is { } translated)
        {
            throw translated;
        }
    }

    /// <inheritdoc cref="AskAsync"/>
    public async Task<T> AskAsync<T>(string what, Func<CancellationToken, Task<T>> ask, CancellationToken ct)
    {
        try
        {
            return await pipeline.ExecuteAsync(async token => await ask(token), ct);
        }
        catch (Exception e) when (Translate(what, e, ct) is { } translated)
        {
            throw translated;
        }
    }

    /// <summary>Makes a call that returns whether it changed something. After a retry, the first attempt may have done it.</summary>
    public Task<bool> ChangeAsync(string what, Func<CancellationToken, Task<bool>> change, CancellationToken ct)
    {
        var attempts = 0;
        return AskAsync(
            what,
            async token =>
            {
                attempts++;
                return await change(token) || attempts > 1;
            },
            ct);
    }

    public static V1Patch Merge(object patch) => new(JsonSerializer.Serialize(patch), V1Patch.PatchType.MergePatch);

    /// <returns>False when it is not there; true when it was done.</returns>
    public static Task<bool> FoundAsync(Func<Task> ask) => UnlessAsync(ask, HttpStatusCode.NotFound);

    /// <returns>Null when it is not there.</returns>
    public static async Task<T?> FindAsync<T>(Task<T> read) where T : class => await FoundAsync(() => read) ? await read : null;

    /// <returns>False when another was quicker, or it is there already.</returns>
    public static Task<bool> UncontestedAsync(Func<Task> ask) => UnlessAsync(ask, HttpStatusCode.Conflict);

    /// <returns>False when the answer is one of these; true when it was done.</returns>
    public static async Task<bool> UnlessAsync(Func<Task> ask, params HttpStatusCode[] answers)
    {
        try
        {
            await ask();
            return true;
        }
        catch (HttpOperationException e) when (answers.Contains(e.Response.StatusCode))
        {
            return false;
        }
    }

    /// <returns>Null for a defect, and if the caller has cancelled.</returns>
    private ApiAnswerException? Translate(string what, Exception error, CancellationToken ct) => error switch
    {
        HttpOperationException { Response: var response } =>
            new($"{config.Name} refused {what}: {ApiReader.MessageOf(response.Content)}", error)
            {
                Forbidden = response.StatusCode == HttpStatusCode.Forbidden,
            },
        JsonException => new($"{config.Name} did not return valid JSON: is it a Kubernetes API server? ({error.Message})", error),
        _ when ct.IsCancellationRequested => null,
        TimeoutRejectedException or OperationCanceledException => Unreachable($"timed out after {timeout.TotalSeconds:0} s", error),
        HttpRequestException or IOException => Unreachable(error.Message, error),
        _ => null,
    };

    private ApiAnswerException Unreachable(string reason, Exception error) =>
        new($"{config.Name}'s API server is unreachable: {reason}", error)
        {
            IsReplyLost = error is not HttpRequestException failure || WasSent(failure.HttpRequestError),
        };

    /// <summary>A server that refuses connections is down for longer than the retries take.</summary>
    private static bool IsTransient(Exception? error) => error switch
    {
        HttpOperationException refusal => refusal.Response.StatusCode >= HttpStatusCode.InternalServerError,
        HttpRequestException failure => WasSent(failure.HttpRequestError),
        _ => error is IOException,
    };

    private static bool WasSent(HttpRequestError error) =>
        error is not (HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError or HttpRequestError.SecureConnectionError);
}
