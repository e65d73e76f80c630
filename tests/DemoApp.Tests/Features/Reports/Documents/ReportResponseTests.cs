using System.IO.Pipelines;
using System.Text;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Storage;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>The report of an hour, as it goes to a client.</summary>
public sealed class ReportResponseTests
{
    private const int Most = 64 * 1024;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Json_OfALongOutage_IsWholeAndNeverWaitsAsAWhole()
    {
        var report = Samples.Report(seconds: 20_000);
        var expected = ReportJson.Write(report);
        Assert.True(expected.Length > 5 * Most);

        var (text, largest) = await SendAsync(ReportResponse.Json(report, "application/json"));

        Assert.Equal(expected, text);
        Assert.InRange(largest, 1, Most);
    }

    [Fact]
    public async Task Text_WithCharactersAcrossPieces_IsWholeAndNeverWaitsAsAWhole()
    {
        var expected = "x" + string.Concat(Enumerable.Repeat("→😀", 100_000));

        var (text, largest) = await SendAsync(ReportResponse.Text(expected, "text/csv"));

        Assert.Equal(expected, text);
        Assert.InRange(largest, 1, Most);
    }

    /// <returns>What came, and the most that ever waited to be read.</returns>
    private static async Task<(string Text, long Largest)> SendAsync(ReportResponse answer)
    {
        var pipe = new Pipe(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));
        var http = new DefaultHttpContext();
        http.Features.Set<IHttpResponseBodyFeature>(new PipedBody(pipe.Writer));
        var sending = Task.Run(
            async () =>
            {
                await answer.ExecuteAsync(http);
                await pipe.Writer.CompleteAsync();
            }, Ct);
        var (all, largest) = (new MemoryStream(), 0L);
        while (await pipe.Reader.ReadAsync(Ct) is { } read)
        {
            largest = Math.Max(largest, read.Buffer.Length);
            foreach (var part in read.Buffer)
            {
                all.Write(part.Span);
            }
            pipe.Reader.AdvanceTo(read.Buffer.End);
            if (read.IsCompleted)
            {
                break;
            }
        }
        await sending;
        return (Encoding.UTF8.GetString(all.ToArray()), largest);
    }

    private sealed class PipedBody(PipeWriter writer) : IHttpResponseBodyFeature
    {
        public PipeWriter Writer => writer;

        public Stream Stream => writer.AsStream();

        public void DisableBuffering()
        {
        }

        public Task StartAsync(CancellationToken cancellationToken = default) => Task.CompletedTask;

        public Task CompleteAsync() => Task.CompletedTask;

        public Task SendFileAsync(string path, long offset, long? count, CancellationToken cancellationToken = default) =>
            throw new NotSupportedException();
    }
}
