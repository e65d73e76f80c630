using DemoApp.Platform.Errors;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Polly.RateLimiting;
using Xunit;

namespace DemoApp.Tests.Platform.Errors;

public sealed class FailureWriterTests
{
    public static TheoryData<int, string, Exception> Errors => new()
    {
        { 500, "NotReachable", new OutageException(FailureKind.NotReachable, "a", "testdb", DateTimeOffset.UnixEpoch) },
        { 504, "NoAnswer", new OutageException(FailureKind.NoAnswer, "a", "testdb", DateTimeOffset.UnixEpoch) },
        { 429, "Rejected", new RateLimiterRejectedException() },
        { 422, "Rejected", new BadHttpRequestException("no", 422) },
        { 500, "Unexpected", new TimeoutException("some other part") },
        { 500, "Unexpected", new HttpRequestException("Kubernetes") },
        { 500, "Unexpected", new OperationCanceledException() },
    };

    [Theory]
    [MemberData(nameof(Errors))]
    public async Task Exception_Thrown_GetsItsStatusAndKind(int status, string kind, Exception error)
    {
        var context = new DefaultHttpContext();
        context.RequestServices = new ServiceCollection().AddLogging().AddFailures().BuildServiceProvider();
        await ThrowAsync(context, error);
        Assert.Equal((status, kind), (context.Response.StatusCode, $"{FailureMark.Of(context)}"));
    }

    [Fact]
    public async Task Cancellation_AfterTheClientLeft_IsNoFailure()
    {
        var context = new DefaultHttpContext { RequestAborted = new(canceled: true) };
        await ThrowAsync(context, new TaskCanceledException());
        Assert.Null(FailureMark.Of(context));
    }

    [Theory]
    [InlineData("/", "*/*", true)]
    [InlineData("/", "", true)]
    [InlineData("/", "application/json", false)]
    [InlineData("/", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8", true)]
    [InlineData("/api/v1/sites/a/shop", "*/*", false)]
    [InlineData("/api/v1/sites/a/shop", "text/html,*/*;q=0.8", true)]
    [InlineData("/", "application/problem+json, text/html;q=0.5", false)]
    public void Answer_ByAcceptAndAddress_IsPageOrProblem(string path, string accept, bool html)
    {
        var context = new DefaultHttpContext();
        context.Request.Path = path;
        context.Request.Headers.Accept = accept;
        Assert.Equal(html, FailureWriter.WantsHtml(context.Request));
    }

    private static Task ThrowAsync(HttpContext context, Exception error)
    {
        context.Request.Headers.Accept = "application/json";
        var writer = new FailureWriter(new(TargetKind.Lab, []), new RoomNotice(), RoomStatus.Unknown, TimeProvider.System);
        var middleware = new FailuresMiddleware(_ => throw error, writer, NullLogger<FailuresMiddleware>.Instance);
        return middleware.InvokeAsync(context);
    }
}
