using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Tests.Features.Board;

/// <summary>A server that answers as no sound lab would, and records what it was asked.</summary>
internal sealed class StubServer(WebApplication app, ConcurrentQueue<(string Path, string Authorization)> requests) : IAsyncDisposable
{
    public const string Progress = """
        {"team": "team-1", "at": "2027-01-05T12:00:10Z", "step": "break", "stepTitle": "Break", "since": "2027-01-05T12:00:00Z",
         "createdAt": "2027-01-05T12:00:00Z",
         "isWaiting": false, "steps": [], "drills": [], "predictions": [], "shopStatus": 200, "ofALaterVersion": 1}
        """;

    public string Address => app.Urls.First();

    public IReadOnlyCollection<(string Path, string Authorization)> Requests => requests;

    public static async Task<StubServer> StartAsync(Func<HttpContext, Task> answer)
    {
        var builder = WebApplication.CreateSlimBuilder(["--hostBuilder:reloadConfigOnChange=false"]);
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        var app = builder.Build();
        ConcurrentQueue<(string, string)> requests = [];
        app.UseWebSockets();
        app.Run(http =>
        {
            requests.Enqueue((http.Request.Path.Value!, $"{http.Request.Headers.Authorization}"));
            return answer(http);
        });
        await app.StartAsync(TestContext.Current.CancellationToken);
        return new(app, requests);
    }

    public ValueTask DisposeAsync() => app.DisposeAsync();
}
