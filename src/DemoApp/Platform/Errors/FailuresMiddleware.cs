using DemoApp.Platform.Targets;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DemoApp.Platform.Errors;

/// <summary>
/// The one border where errors become answers. Also gives a page or a problem to whoever answered with a bare status code, as for an
/// unknown site. Asks neither Redis nor Kubernetes.
/// </summary>
internal sealed partial class FailuresMiddleware(
    RequestDelegate next, Target target, RoomNotice notice, RoomStatus room, TimeProvider time,
    ILogger<FailuresMiddleware> logger)
{
    private readonly string[] sites = [.. target.Clusters.Select(cluster => cluster.Name).OfType<string>()];

    public async Task InvokeAsync(HttpContext context)
    {
        Failure failure;
        try
        {
            await next(context);
            if (!IsBareError(context.Response))
            {
                return;
            }
            failure = FailureFacts.FromStatusCode(context, time.GetUtcNow());
        }
        catch (Exception error) when (error is OperationCanceledException or IOException && context.RequestAborted.IsCancellationRequested)
        {
            // The client has left, so nobody would read a response.
            return;
        }
        catch (Exception error) when (!context.Response.HasStarted)
        {
            failure = await FailureFacts.FromExceptionAsync(context, error, time.GetUtcNow());
            if (failure.Kind == FailureKind.Unexpected)
            {
                Log.Unexpected(logger, context.Request.Method, context.Request.Path, error);
            }
        }
        FailureMark.Set(context, failure.Kind);
        try
        {
            await FailureAnswer.WriteAsync(context, failure, sites, notice.Text, room);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // Left while we wrote.
        }
    }

    private static bool IsBareError(HttpResponse response) =>
        response is { HasStarted: false, StatusCode: >= 400, ContentLength: null } && string.IsNullOrEmpty(response.ContentType);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "{Method} {Path} failed")]
        public static partial void Unexpected(ILogger logger, string method, string path, Exception error);
    }
}

internal static class FailuresDoor
{
    public static IServiceCollection AddFailures(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<RoomNotice>();
        // The service uses the first writer that accepts a problem, so ours is added before the default one.
        services.AddSingleton<IProblemDetailsWriter, ProblemWriter>().AddProblemDetails();
        // Otherwise a request that cannot be bound gets a bare 400, which does not say what is wrong.
        services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = true);
        services.TryAddSingleton(RoomStatus.Unknown);
        return services;
    }

    /// <summary>Must come before every middleware whose errors and bare status codes should get a page.</summary>
    public static IApplicationBuilder UseFailures(this IApplicationBuilder app) => app.UseMiddleware<FailuresMiddleware>();
}
