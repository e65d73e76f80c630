using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace DemoApp.EndToEnd.Running;

/// <summary>
/// Disposes the limiter that ASP.NET Core's rate limiting middleware creates for itself, and never disposes (dotnet/aspnetcore#66434). Its
/// timer would keep every stopped program in memory. The garbage collector then pauses the running labs for longer than a probe waits.
/// </summary>
internal sealed class RateLimiterDisposer : IStartupFilter, IDisposable
{
    private const BindingFlags AllFields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private RequestDelegate? pipeline;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use(rest => pipeline = rest));

    public void Dispose()
    {
        if (pipeline is not null)
        {
            var middleware = ListMiddleware(pipeline).First(step => step.GetType().Name == "RateLimitingMiddleware");
            ((IDisposable)middleware.GetType().GetField("_endpointLimiter", AllFields)!.GetValue(middleware)!).Dispose();
        }
    }

    /// <summary>Each middleware keeps the delegate of the next one in a field.</summary>
    private static IEnumerable<object> ListMiddleware(RequestDelegate first)
    {
        if (first.Target is not { } middleware)
        {
            return [];
        }
        var following = middleware.GetType().GetFields(AllFields).Select(field => field.GetValue(middleware)).OfType<RequestDelegate>();
        return following.SelectMany(ListMiddleware).Prepend(middleware);
    }
}
