using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Security;

/// <summary>More visitors, or more clients of testdb, than a process may have files.</summary>
[FullTier("It fills a process with connections until it has no files left.")]
public sealed class FullHouseTests(SmallHouse house) : IClassFixture<SmallHouse>
{
    private const int TurnedAway = 20;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Visitors_MoreThanTheProcessHasFilesFor_AreTurnedAwayAndAllElseWorks()
    {
        var program = await house.StartOnceAsync();
        var visitors = new List<HttpClient>();
        var answers = new List<HttpStatusCode>();
        try
        {
            while (answers.Count < 2 * SmallHouse.Files && answers.Count(answer => answer == HttpStatusCode.ServiceUnavailable) < TurnedAway)
            {
                visitors.Add(new HttpClient { BaseAddress = program.Address });
                answers.Add(await VisitAsync(visitors[^1]));
            }

            Assert.Equal(TurnedAway, answers.Count(answer => answer == HttpStatusCode.ServiceUnavailable));
            Assert.Equal(HttpStatusCode.OK, answers[0]);
            // Who is in stays in, and the controls are for the presenter.
            Assert.Equal(HttpStatusCode.OK, await VisitAsync(visitors[0]));
            using var participant = new HttpClient { BaseAddress = program.Address };
            Assert.Equal(HttpStatusCode.ServiceUnavailable, (await participant.PostAsync("/api/v1/experiment", null, Ct)).StatusCode);
            using var newcomer = new HttpClient { BaseAddress = program.Address };
            foreach (var path in new[] { "/admin", "/livez", "/metrics", "/api/v1/live" })
            {
                Assert.Equal(HttpStatusCode.OK, (await newcomer.GetAsync(path, Ct)).StatusCode);
            }
            newcomer.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", DemoProgram.Passcode);
            Assert.Equal(HttpStatusCode.OK, (await newcomer.GetAsync("/sites/demo-clusterb", Ct)).StatusCode);
            Assert.Equal("PONG", (await Tool.RunAsync("redis-cli", ["-p", $"{program.TestdbPorts[1]}", "PING"])).Output.Trim());
        }
        finally
        {
            visitors.ForEach(visitor => visitor.Dispose());
        }
        await Until.SeenAsync("a newcomer is let in again", async () =>
        {
            using var newcomer = new HttpClient { BaseAddress = program.Address };
            return await VisitAsync(newcomer);
        }, answer => answer == HttpStatusCode.OK);
    }

    [Fact]
    public async Task ClientsOfTestdb_MoreThanTheProcessHasFilesFor_AreToldSoAsRedisDoes()
    {
        var program = await house.StartOnceAsync();
        var clients = new List<TcpClient>();
        var answer = "";
        try
        {
            while (clients.Count < SmallHouse.Files && answer.Length == 0)
            {
                clients.Add(new TcpClient());
                await clients[^1].ConnectAsync(IPAddress.Loopback, program.TestdbPorts[0], Ct);
                await clients[^1].GetStream().WriteAsync("PING\r\n"u8.ToArray(), Ct);
                using var reader = new StreamReader(clients[^1].GetStream(), leaveOpen: true);
                answer = await reader.ReadLineAsync(Ct) is "+PONG" ? "" : "refused";
            }

            Assert.Equal("refused", answer);
            Assert.Equal(200, await program.StatusAsync("/"));
            Assert.Equal(200, await program.StatusAsync("/sites/demo-clusterb"));
        }
        finally
        {
            clients.ForEach(client => client.Dispose());
        }
        await Until.SeenAsync(
            "a client is taken again", () => Tool.RunAsync("redis-cli", ["-p", $"{program.TestdbPorts[0]}", "PING"]),
            ping => ping.Output.Trim() == "PONG");
    }

    private static async Task<HttpStatusCode> VisitAsync(HttpClient visitor)
    {
        using var answer = await visitor.GetAsync("/", Ct);
        return answer.StatusCode;
    }
}
