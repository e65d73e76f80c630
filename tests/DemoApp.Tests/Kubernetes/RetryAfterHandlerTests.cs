using System.Net;
using DemoApp.Kubernetes;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class RetryAfterHandlerTests
{
    [Theory]
    [InlineData(HttpStatusCode.TooManyRequests, 0, 3)]
    [InlineData(HttpStatusCode.ServiceUnavailable, 0, 3)]
    [InlineData(HttpStatusCode.ServiceUnavailable, null, 1)]
    [InlineData(HttpStatusCode.InternalServerError, 0, 1)]
    public async Task Request_OfABusyServer_IsSentAgainWhenTheServerAsksForIt(HttpStatusCode status, int? after, int requests)
    {
        var server = new Busy(status, after);
        using var client = new HttpClient(new RetryAfterHandler(TimeProvider.System) { InnerHandler = server });

        using var answer = await client.PostAsync(new Uri("https://server.example/"), new StringContent("what"), TestContext.Current.CancellationToken);

        Assert.Equal(Enumerable.Repeat("what", requests), server.Asked);
        Assert.Equal(requests == 1 ? status : HttpStatusCode.OK, answer.StatusCode);
    }

    [Theory]
    [InlineData(29, 29)]
    [InlineData(3600, 30)]
    public void Wait_IsCapped(int askedSeconds, int expectedSeconds)
    {
        using var response = new HttpResponseMessage(HttpStatusCode.TooManyRequests);
        response.Headers.RetryAfter = new(TimeSpan.FromSeconds(askedSeconds));

        Assert.Equal(TimeSpan.FromSeconds(expectedSeconds), RetryAfterHandler.WaitOf(response));
    }

    /// <summary>Busy for two requests.</summary>
    private sealed class Busy(HttpStatusCode status, int? after) : HttpMessageHandler
    {
        public List<string> Asked { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Asked.Add(await request.Content!.ReadAsStringAsync(cancellationToken));
            var answer = new HttpResponseMessage(Asked.Count <= 2 ? status : HttpStatusCode.OK);
            if (after is { } seconds)
            {
                answer.Headers.RetryAfter = new(TimeSpan.FromSeconds(seconds));
            }
            return answer;
        }
    }
}
