using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json;
using DemoApp.Features.LabAdmin.Kubectl;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.LabAdmin;

public sealed class KubectlProxyTests
{
    [Fact]
    public async Task Request_ThatCannotBeForwarded_GetsAStatusWithTheReason()
    {
        var ct = TestContext.Current.CancellationToken;

        // A socket that is bound and does not listen refuses every connection.
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddRouting().AddHttpForwarder();
        await using var app = builder.Build();
        app.Use(KubectlProxy.ExplainFailureAsync);
        app.MapForwarder("/version", $"http://{closed.LocalEndPoint}");
        await app.StartAsync(ct);
        using var client = new HttpClient();

        using var response = await client.GetAsync(new Uri($"{app.Urls.Single()}/version"), ct);

        var status = await response.Content.ReadFromJsonAsync<JsonElement>(ct);
        Assert.Equal((HttpStatusCode.BadGateway, "Status"), (response.StatusCode, $"{status.GetProperty("kind")}"));
        Assert.Matches("^The lab's API server did not answer: .*refused", $"{status.GetProperty("message")}");
    }
}
