using System.Text;
using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class DryRunTests
{
    private const string Plan = "?validateOnly=true";
    private const string Refused = "400";
    private const string Form = "application/x-www-form-urlencoded";

    [Theory]
    [InlineData("POST", "/api/v1/operations", "?validateOnly", Plan)]
    [InlineData("POST", "/api/v1/operations/", "?validate_only=true", Plan)]
    [InlineData("POST", "/api/v1/operations", "?dryRun=All", Plan)]
    [InlineData("POST", "/api/v1/operations", "?dry-run=server", Plan)]
    [InlineData("POST", "/api/v1/operations", "?validateOnly=false&validateOnly=1", Plan)]
    [InlineData("POST", "/api/v1/operations/1/undo", "?WhatIf", Plan)]
    [InlineData("POST", "/api/v1/operations/plan", "?dryRun", Plan)]
    [InlineData("POST", "/api/v1/operations/1/undo/plan", "?dryRun", Plan)]
    [InlineData("POST", "/api/v1/operations", "?validateOnly=false", "?validateOnly=false")]
    [InlineData("POST", "/api/v1/operations", "?dry-run=none&n=1", "?dry-run=none&n=1")]
    [InlineData("GET", "/api/v1/operations", "?dryRun", "?dryRun")]
    [InlineData("POST", "/api/v1/operations/stop", Plan, Refused)]
    [InlineData("DELETE", "/api/v1/operations/stop", "?dryRun=All", Refused)]
    [InlineData("POST", "/api/v1/operations/1/cancel", Plan, Refused)]
    [InlineData("POST", "/api/v1/sites/a/cart", "?plan", Refused)]
    [InlineData("POST", "/api/v1/lessons/lose-one-pod", "?dryRun=true", Plan)]
    [InlineData("POST", "/sites/a/cart", "?dryRun", Refused)]
    [InlineData("POST", "/mcp", "?dryRun=true", Refused)]
    public async Task Query_ThatAsksForAPlan_GetsOneOrIsRefused(string method, string path, string query, string expected) =>
        Assert.Equal(expected, await SendAsync(method, path, request => request.QueryString = new(query)));

    [Theory]
    [InlineData("X-Dry-Run", "true", Plan)]
    [InlineData("Prefer", "respond-async, validate-only", Plan)]
    [InlineData("X-Plan", "enterprise", "")]
    public async Task Header_ThatAsksForAPlan_GetsOne(string name, string value, string expected) =>
        Assert.Equal(expected, await SendAsync("POST", "/api/v1/operations", request => request.Headers[name] = value));

    [Theory]
    [InlineData("/api/v1/operations/1/undo", "dry_run=1", Plan)]
    [InlineData("/sites/a/cart", "product=mug&dryRun=true", Refused)]
    [InlineData("/sites/a/cart", "product=dryRun&dryRun=false", "")]
    public async Task Form_ThatAsksForAPlan_GetsOneOrIsRefused(string path, string body, string expected) => Assert.Equal(
        expected, await SendAsync("POST", path, request =>
        {
            request.ContentType = Form;
            request.Body = new MemoryStream(Encoding.UTF8.GetBytes(body));
        }));

    /// <returns>The query that reached the endpoint, or the status of the refusal.</returns>
    private static async Task<string> SendAsync(string method, string path, Action<HttpRequest> prepare)
    {
        await using var services = new ServiceCollection().AddLogging().BuildServiceProvider();
        var http = new DefaultHttpContext { RequestServices = services, Request = { Method = method, Path = path } };
        prepare(http.Request);
        string? reached = null;
        var dryRun = new DryRunMiddleware(passed =>
        {
            reached = $"{passed.Request.QueryString}";
            return Task.CompletedTask;
        });
        await new RequestBodyMiddleware(dryRun.InvokeAsync).InvokeAsync(http);
        return reached ?? $"{http.Response.StatusCode}";
    }
}
