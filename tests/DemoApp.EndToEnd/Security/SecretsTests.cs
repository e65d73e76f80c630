using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Security;

/// <summary>The program is used, broken, asked wrongly and started wrongly, telling all it can; then its secrets are looked for everywhere.</summary>
[Collection(Labs.Clusters)]
public sealed partial class SecretsTests(SharedLab shared)
{
    private const string LogEverything = "--Logging:LogLevel:Default=Trace";

    private static readonly string[] Places =
    [
        "/", "/sites/demo-clusterb", "/admin", "/admin/sign-in", "/admin/sign-in?token=wrong", "/stage", "/stage/invitation", "/report", "/metrics", "/health",
        "/version", "/api/v1/live", "/api/v1/clusters", "/api/v1/operations", "/api/v1/operations/stop", "/api/v1/timeline?minutes=120", "/api/v1/audience",
        "/api/v1/report", "/api/v1/report?format=md", "/api/v1/report?format=html", "/api/v1/report?format=csv", "/api/v1/reports", "/api/v1/strategies",
        "/api/v1/me", "/api/v1/sites/demo-clustera/shop", "/swagger/v1/swagger.json", "/nothing/here",
    ];

    [Fact]
    public async Task Secrets_OfALabThatIsUsedAndBroken_AreNowhereButInItsBanner()
    {
        await using var program = await DemoProgram.Launch(
            "0.05",
            [
                LogEverything, "--Logging:LogLevel:Microsoft=Trace", "--Logging:LogLevel:System=Trace", "--Logging:LogLevel:DemoApp=Trace",
                .. TestdbPasswordCheck.Settings,
            ]).WhenHealthyAsync();
        var token = program.SignInLink.Split("token=")[1];
        var secrets = new Secrets(DemoProgram.Passcode, token, TestdbPasswordCheck.Password.Split(',')[0]);
        secrets.Add(Token().Matches(await File.ReadAllTextAsync(program.Kubeconfig, TestContext.Current.CancellationToken)).Select(found => found.Groups[1].Value));
        Assert.True(secrets.Count >= 5);

        using var signedIn = await program.Http.GetAsync(new Uri(program.SignInLink), TestContext.Current.CancellationToken);
        var cookie = signedIn.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
        secrets.Add([cookie.Split('=')[1]]);
        // The browser comes back with its cookie; from then on the link is used.
        using var console = new HttpRequestMessage(HttpMethod.Get, "/admin") { Headers = { { "Cookie", cookie } } };
        (await program.Http.SendAsync(console, TestContext.Current.CancellationToken)).Dispose();
        await WrongAsync(program);
        await TestdbPasswordCheck.RunAsync(program);
        (await program.BreakByKubectlAsync()).Succeeded();
        await Until.SeenAsync("504", () => program.StatusAsync("/"), status => status == 504);
        await LookAsync(program, secrets, cookie);
        await program.DoAsync("""{"kind":"reset"}""");
        await LookAsync(program, secrets, cookie);

        foreach (var cluster in new[] { "demo-clustera", "demo-clusterb" })
        {
            var events = await program.KubectlAsync("--context", cluster, "get", "events,configmaps,leases,pods", "-A", "-o", "yaml");
            secrets.MustNotBeIn(events.Succeeded().Output, $"objects of {cluster}");
        }
        // The banner says them on purpose, to whoever started the program.
        secrets.MustNotBeIn(string.Join('\n', program.Output.Split('\n').Where(line => !line.StartsWith("  Presenter", StringComparison.Ordinal))), "output");
    }

    [Fact]
    public async Task PasswordOfTestdb_RightOrWronglyWritten_IsNowhere()
    {
        var secrets = new Secrets("redis-s3cret-77");
        var lab = shared.Program;
        await using var program = DemoProgram.Launch("1", LogEverything, "--Logging:LogLevel:DemoApp=Trace",
            "--Clusters:0:Name=demo-clustera", $"--Clusters:0:Context=demo-clustera", $"--Clusters:0:Kubeconfig={lab.Kubeconfig}",
            $"--Clusters:0:Testdb=127.0.0.1:{lab.TestdbPorts[0]},password=redis-s3cret-77");
        await program.BannerAsync();
        await Until.SeenAsync("an answer of the page", () => program.StatusAsync("/"), status => status is 200 or 500);
        await LookAsync(program, secrets, "");
        secrets.MustNotBeIn(program.Output, "output");

        await using var wrong = DemoProgram.Host("1", "--Clusters:0:Name=A", "--Clusters:0:Testdb=127.0.0.1,password=redis-s3cret-77");
        Assert.NotEqual(0, await wrong.ExitAsync());
        Assert.Contains("Clusters:0:Testdb", wrong.Output, StringComparison.Ordinal);
        secrets.MustNotBeIn(wrong.Output, "output of the wrong configuration");
    }

    [Fact]
    public async Task Passcode_TooShortToBeOne_IsNotRepeated()
    {
        await using var program = DemoProgram.Host("1", "--Presenter:Passcode=s3cr7");
        Assert.NotEqual(0, await program.ExitAsync());
        Assert.Contains("Presenter:Passcode", program.Output, StringComparison.Ordinal);
        new Secrets("s3cr7").MustNotBeIn(program.Output, "output");
    }

    [Fact]
    public async Task Banner_WhereOthersReachTheProgram_HasNoLink()
    {
        await using var program = DemoProgram.Host("0.05", "--Urls=http://0.0.0.0:0");
        await program.BannerAsync();
        Assert.DoesNotContain("token=", program.Output, StringComparison.Ordinal);
        new Secrets(DemoProgram.Passcode).MustNotBeIn(program.Output, "output");
    }

    private static async Task WrongAsync(DemoProgram program)
    {
        foreach (var body in new[] { "{", "[]", """{"kind":"nonsense"}""", """{"kind":"break","clusters":["none"]}""" })
        {
            await program.AskAsync(body);
        }
        using var form = new FormUrlEncodedContent([KeyValuePair.Create("passcode", DemoProgram.Passcode[..^1])]);
        using var refused = await program.Http.PostAsync(new Uri("/admin/sign-in", UriKind.Relative), form, TestContext.Current.CancellationToken);
        using var again = await program.Http.GetAsync(new Uri(program.SignInLink), TestContext.Current.CancellationToken);
        Assert.Equal(System.Net.HttpStatusCode.Unauthorized, again.StatusCode);
    }

    /// <summary>As anyone and as the presenter; headers too.</summary>
    private static async Task LookAsync(DemoProgram program, Secrets secrets, string cookie)
    {
        foreach (var place in Places)
        {
            foreach (var accept in new[] { "text/html", "application/json" })
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, place) { Headers = { { "Accept", accept } } };
                request.Headers.TryAddWithoutValidation("Cookie", cookie);
                using var answer = await program.Http.SendAsync(request, TestContext.Current.CancellationToken);
                secrets.MustNotBeIn($"{answer.Headers} {await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken)}", place);
            }
        }
    }

    [GeneratedRegex(@"(?:token|client-key-data): (\S+)")]
    private static partial Regex Token();
}
