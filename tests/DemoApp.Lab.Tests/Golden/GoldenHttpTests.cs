using Xunit;

namespace DemoApp.Lab.Tests.Golden;

/// <summary>
/// Every recorded request, sent to the lab's server in the recorded state: the same status, headers and body. What differs on
/// purpose stands with its reason in tests/golden/differences.txt, and only there.
/// </summary>
[CiTier]
public sealed class GoldenHttpTests(GoldenHttpTests.ReadOnlyWorld shared) : IClassFixture<GoldenHttpTests.ReadOnlyWorld>
{
    private const string Admin = "Bearer <admin-token>";

    private static readonly string[] PreparedObjects = ["/w1", "dp1"];

    public static TheoryData<string> Names => [.. GoldenCase.All.Values.Where(c => c.Authorization is Admin or "").Select(c => c.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Answer_ToARecordedRequest_IsTheGenuineOne(string name)
    {
        var golden = GoldenCase.All[name];
        if (golden.Method is "GET" or "HEAD" && !PreparedObjects.Any(golden.Target.Contains))
        {
            await CompareAsync(shared.World, golden);
            return;
        }
        await using var world = await GoldenWorld.CreateAsync();
        await world.PrepareAsync(name);
        await CompareAsync(world, golden);
    }

    private static async Task CompareAsync(GoldenWorld world, GoldenCase golden)
    {
        using var request = await RequestAsync(world, golden);
        using var answer = await world.Http.SendAsync(request, TestContext.Current.CancellationToken);
        var text = await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        var warnings = answer.Headers.TryGetValues("Warning", out var given) ? given : [];
        var differences = GoldenComparison.Differences(golden, (int)answer.StatusCode, answer.Content.Headers.ContentType?.MediaType ?? "", warnings, text).ToList();

        if (KnownDifferences.All.TryGetValue(golden.Name, out var reason))
        {
            Assert.True(differences.Count > 0, $"{golden.Name} no longer differs; take it out of differences.txt ({reason})");
            return;
        }
        Assert.True(differences.Count == 0, $"{golden.Method} {golden.Target}\n{string.Join('\n', differences)}");
    }

    private static async Task<HttpRequestMessage> RequestAsync(GoldenWorld world, GoldenCase golden)
    {
        var request = new HttpRequestMessage(new HttpMethod(golden.Method), new Uri(world.Api.Address.GetLeftPart(UriPartial.Authority) + golden.Target));
        world.Http.DefaultRequestHeaders.Authorization = golden.Authorization == Admin ? new("Bearer", world.Api.Token) : null;
        if (golden.Text("Accept") is { Length: > 0 } accept)
        {
            request.Headers.TryAddWithoutValidation("Accept", accept);
        }
        request.Headers.TryAddWithoutValidation("User-Agent", golden.Text("User-Agent"));
        var body = golden.Method == "PUT" && golden.Body.Length > 0 ? await world.CurrentAsync(golden) : golden.Body;
        var bytes = body.StartsWith("<base64>", StringComparison.Ordinal) ? Convert.FromBase64String(body["<base64>".Length..]) : System.Text.Encoding.UTF8.GetBytes(body);
        if (bytes.Length > 0 || golden.Text("Content-Type").Length > 0)
        {
            request.Content = new ByteArrayContent(bytes);
            if (golden.Text("Content-Type") is { Length: > 0 } type)
            {
                request.Content.Headers.TryAddWithoutValidation("Content-Type", type);
            }
        }
        return request;
    }

    /// <summary>One server for all requests that only read the common state.</summary>
    public sealed class ReadOnlyWorld : IAsyncLifetime
    {
        internal GoldenWorld World { get; private set; } = null!;

        public async ValueTask InitializeAsync() => World = await GoldenWorld.CreateAsync();

        public ValueTask DisposeAsync() => World?.DisposeAsync() ?? ValueTask.CompletedTask;
    }
}
