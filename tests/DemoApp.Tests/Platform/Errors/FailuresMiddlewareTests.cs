using DemoApp.Platform.Errors;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Tests.Platform.Errors;

public sealed class FailuresMiddlewareTests
{
    private readonly ExceptionLog log = new();

    private readonly DefaultHttpContext http = new()
    {
        RequestServices = new ServiceCollection().AddLogging().AddFailures().BuildServiceProvider(),
        Request = { Path = "/api/v1/shop" },
    };

    [Fact]
    public async Task Outage_AsksForARetry_AndIsNotLogged()
    {
        await InvokeAsync(_ => throw new OutageException(FailureKind.NoAnswer, "a", "testdb", DateTimeOffset.UnixEpoch));

        Assert.Equal("1", http.Response.Headers.RetryAfter);
        Assert.Empty(log.Exceptions);
    }

    [Theory]
    [InlineData("text/html")]
    [InlineData("application/problem+json")]
    public async Task Outage_IsNeverCached(string mediaType)
    {
        http.Request.Headers.Accept = mediaType;

        await InvokeAsync(_ => throw new OutageException(FailureKind.NoAnswer, "a", "testdb", DateTimeOffset.UnixEpoch));

        Assert.StartsWith(mediaType, http.Response.ContentType, StringComparison.Ordinal);
        Assert.Equal("no-store", http.Response.Headers.CacheControl);
    }

    [Fact]
    public async Task Bug_IsLoggedWithItsException()
    {
        var bug = new InvalidOperationException();

        await InvokeAsync(_ => throw bug);

        Assert.Equal([bug], log.Exceptions);
    }

    [Fact]
    public async Task Exception_AfterTheResponseHasStarted_IsLeftToTheServer()
    {
        http.Features.Set<IHttpResponseFeature>(new StartedResponse());

        await Assert.ThrowsAsync<TimeoutException>(() => InvokeAsync(_ => throw new TimeoutException()));
    }

    [Theory]
    [InlineData(404, "Rejected")]
    [InlineData(500, "Unexpected")]
    [InlineData(503, "Rejected")]
    public async Task BareStatusCode_GetsItsKind(int status, string kind)
    {
        await InvokeAsync(TypedResults.StatusCode(status).ExecuteAsync);

        Assert.Equal((status, kind), (http.Response.StatusCode, $"{FailureMark.Of(http)}"));
    }

    private Task InvokeAsync(RequestDelegate next) =>
        new FailuresMiddleware(next, new(TargetKind.Lab, []), new(), RoomStatus.Unknown, TimeProvider.System, log).InvokeAsync(http);

    private sealed class StartedResponse : HttpResponseFeature
    {
        public override bool HasStarted => true;
    }

    private sealed class ExceptionLog : ILogger<FailuresMiddleware>
    {
        public List<Exception?> Exceptions { get; } = [];

        IDisposable? ILogger.BeginScope<TState>(TState state) => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Exceptions.Add(exception);
    }
}
