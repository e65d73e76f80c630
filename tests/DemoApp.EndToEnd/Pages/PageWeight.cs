using System.Collections.Concurrent;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Holds an attendee's first visit to 60 kB. Each address counts once, with its headers.</summary>
internal sealed class PageWeight
{
    private const int MaxBytes = 60 * 1024;

    private readonly ConcurrentQueue<IRequest> finished = [];

    public Task WatchAsync(IBrowserContext context)
    {
        context.RequestFinished += (_, request) => finished.Enqueue(request);
        return Task.CompletedTask;
    }

    /// <param name="name">The sizes are kept in test-output/figures under this name.</param>
    /// <param name="expectedPaths">The ends of addresses that must have been loaded.</param>
    public async Task CheckAsync(string name, params string[] expectedPaths)
    {
        await Until.TrueAsync(
            $"requests for {string.Join(", ", expectedPaths)}",
            () => expectedPaths.All(path => finished.Any(request => request.Url.EndsWith(path, StringComparison.Ordinal))));
        var sizes = new List<(int Bytes, string What)>();
        foreach (var request in finished.DistinctBy(request => request.Url).ToList())
        {
            var size = await request.SizesAsync();
            var (body, head) = (size.ResponseBodySize, size.ResponseHeadersSize);
            sizes.Add((body + head, $"{body} + {head} {new Uri(request.Url).PathAndQuery}"));
        }

        var sum = sizes.Sum(size => size.Bytes);
        string[] lines =
        [
            .. sizes.OrderByDescending(size => size.Bytes).Select(size => size.What),
            $"{sum} bytes in {sizes.Count} answers, headers included",
        ];
        await File.WriteAllLinesAsync(Repository.Output("figures", $"{name}.txt"), lines, TestContext.Current.CancellationToken);
        Assert.True(sum <= MaxBytes, string.Join('\n', lines));
    }
}
