using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.Lab.Controllers;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>The program, on free ports and with a data directory of its own. Tests know it only by what it prints and serves.</summary>
internal sealed partial class DemoProgram : IAsyncDisposable
{
    public const string Passcode = "open-sesame-42";

    private static readonly string[] ClusterChecks = ["kubernetes:connected", "rec:state", "testdb:status"];
    private static int started;
    private readonly IProgramHost host;
    private readonly StreamWriter log;
    private readonly string fixture;

    /// <param name="surroundings">Null for a program inside the test process.</param>
    private DemoProgram(string pace, IReadOnlyList<string> settings, IReadOnlyList<string>? surroundings, LabVariant? variant = null)
    {
        Folder = Directory.CreateTempSubdirectory("demoapp-e2e-").FullName;
        const string directory = "--Lab:DataDirectory=";
        DataDirectory = settings.LastOrDefault(setting => setting.StartsWith(directory, StringComparison.Ordinal))?[directory.Length..]
            ?? Path.Combine(Folder, "lab");
        string[] arguments =
        [
            "--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0",
            $"--Lab:DataDirectory={DataDirectory}", $"--Lab:Pace={pace}", $"--Presenter:Passcode={Passcode}",
            // Without a lab, the default is one folder in the checkout, where a program would resume the outage of another test.
            $"--Report:Directory={Path.Combine(DataDirectory, "reports")}", .. settings,
        ];

        var kind = surroundings is null ? "hosted" : "process";
        fixture = string.Join(' ', [.. surroundings ?? [], $"DemoApp ({kind}, pace {pace})", .. settings, $"{variant}"]).TrimEnd();
        log = new StreamWriter(Repository.Output("logs", $"{Interlocked.Increment(ref started):000}-{kind}.log")) { AutoFlush = true };
        var context = TestContext.Current;
        log.WriteLine($"# {context.Test?.TestDisplayName ?? context.TestCollection?.TestCollectionDisplayName}");
        host = surroundings is null
            ? new InProcessHost(arguments, log, variant) : new ChildProcessHost(surroundings, arguments, Folder, log);
    }

    /// <summary><see cref="Host(string, string[])"/> or <see cref="Launch"/>.</summary>
    public delegate DemoProgram Starter(string pace, params string[] settings);

    public string Folder { get; }

    /// <summary>Its own, unless the settings name another.</summary>
    public string DataDirectory { get; }

    public string Kubeconfig => Path.Combine(DataDirectory, "kubeconfig");

    public string Output => host.Output;

    public Uri Address => new(ShopAddress().Match(Output).Value);

    public HttpClient Http { get; } = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false }) { Timeout = Until.Timeout };

    /// <summary>The presenter's one-time link, as printed.</summary>
    public string SignInLink => SignIn().Match(Output).Value;

    /// <summary>Ports of service testdb, by cluster in order, as printed in the redis-cli lines.</summary>
    public IReadOnlyList<int> TestdbPorts =>
        [.. RedisLine().Matches(Output).Select(line => int.Parse(line.Groups[1].Value, CultureInfo.InvariantCulture)).Distinct()];

    public bool HasExited => host.Exit.IsCompleted;

    public Process Process => (host as ChildProcessHost)?.Process
        ?? throw new InvalidOperationException($"This program runs inside the test process. Start it with {nameof(Launch)}.");

    /// <summary>Starts the program and waits until it is healthy.</summary>
    public static Task<DemoProgram> StartAsync(string pace = "0.05", params string[] settings) => Host(pace, settings).WhenHealthyAsync();

    /// <summary>Starts the program on the data of one that has ended, and waits for its banner.</summary>
    public static Task<DemoProgram> RestartAsync(DemoProgram before, params string[] settings) => RestartAsync(before, Host, settings);

    /// <inheritdoc cref="RestartAsync(DemoProgram, string[])"/>
    public static async Task<DemoProgram> RestartAsync(DemoProgram before, Starter start, params string[] settings)
    {
        var after = start("0.05", [$"--Lab:DataDirectory={before.DataDirectory}", .. settings]);
        return await after.DisposeOnFailureAsync(after.BannerAsync);
    }

    /// <summary>Starts the program inside the test process with <see cref="GenerousLimits"/>, and waits for nothing.</summary>
    public static DemoProgram Host(string pace, params string[] settings) => new(pace, settings, surroundings: null);

    /// <inheritdoc cref="Host(string, string[])"/>
    public static DemoProgram Host(string pace, LabVariant variant) =>
        new(pace, [$"--Lab:Bootstrap={variant.StartsPodsInParallel}"], surroundings: null, variant);

    /// <summary>Starts a process, and waits for nothing. That is slow: use it for signals, kills, commands and the console log.</summary>
    public static DemoProgram Launch(string pace = "0.1", params string[] settings) => new(pace, settings, []);

    /// <param name="surroundings">A command that ends by starting the one after it.</param>
    public static DemoProgram LaunchWithin(IReadOnlyList<string> surroundings, params string[] settings) => new("1", settings, surroundings);

    /// <summary>Waits for the banner, and points <see cref="Http"/> at the address in it.</summary>
    public async Task BannerAsync()
    {
        await Until.TrueAsync("the banner", () => HasExited || Output.Contains("Ctrl-C", StringComparison.Ordinal), () => Output);
        Assert.False(HasExited, Output);
        Http.BaseAddress = ShopAddress().IsMatch(Output) ? Address : null;
    }

    public Task<DemoProgram> WhenHealthyAsync() => DisposeOnFailureAsync(() => FailedFixtures.GuardAsync(fixture, async () =>
    {
        await BannerAsync();
        await HealthyAsync();
    }));

    /// <summary>
    /// Waits until every API server answers, every rec runs and every page is served. The banner and <c>/readyz</c> promise none of that.
    /// </summary>
    public async Task HealthyAsync()
    {
        await Until.SeenAsync(
            "healthy clusters", () => Http.GetStringAsync("/health", TestContext.Current.CancellationToken),
            health => ClusterChecks.All(name => JsonNode.Parse(health)!["checks"]![name]!.AsArray().All(one => one!.Status() == "pass")));
        await StatusBecomesAsync("/", 200);
        await StatusBecomesAsync("/sites/demo-clusterb", 200);
    }

    public async Task StatusBecomesAsync(string path, int status)
    {
        var last = await Until.SeenAsync($"{status} for {path}", () => StatusAsync(path), seen => seen == status || HasExited);
        Assert.True(last == status, $"The program has ended before {status} for {path}: {Output}");
    }

    /// <summary>Waits until the timeline has seen healthy clusters. A report begins only from that state.</summary>
    public Task ReadyToReportAsync() => Until.SeenAsync(
        "a timeline without an outage", () => PageAsync("/api/v1/report"),
        report => report.Body.Contains("All clusters are healthy", StringComparison.Ordinal));

    public async Task<int> StatusAsync(string path) => (await PageAsync(path)).Status;

    /// <summary>A page as a browser gets it; status 0 where no answer came.</summary>
    public async Task<(int Status, string Body)> PageAsync(string path)
    {
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Accept", "text/html" } } };
            using var answer = await Http.SendAsync(request, TestContext.Current.CancellationToken);
            return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        }
        catch (HttpRequestException)
        {
            return (0, "");
        }
    }

    /// <summary>What the console knows of the first cluster.</summary>
    public async Task<JsonNode> ClusterAsync() =>
        JsonNode.Parse(await Http.GetStringAsync("/api/v1/clusters/demo-clustera", TestContext.Current.CancellationToken))!;

    /// <summary>Ctrl-C.</summary>
    public async Task<int> InterruptAsync()
    {
        await host.InterruptAsync();
        return await ExitAsync();
    }

    public async Task<int> ExitAsync()
    {
        await Until.TrueAsync("the program's end", () => HasExited, () => Output);
        return await host.Exit;
    }

    public async ValueTask DisposeAsync()
    {
        await host.DisposeAsync();
        Http.Dispose();
        await log.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
    }

    private async Task<DemoProgram> DisposeOnFailureAsync(Func<Task> wait)
    {
        try
        {
            await wait();
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    [GeneratedRegex(@"http://127\.0\.0\.1:\d+(?=/)")]
    private static partial Regex ShopAddress();

    [GeneratedRegex(@"http://\S+/admin/sign-in\?token=\S+")]
    private static partial Regex SignIn();

    [GeneratedRegex(@"redis-cli -p (\d+)")]
    private static partial Regex RedisLine();
}
