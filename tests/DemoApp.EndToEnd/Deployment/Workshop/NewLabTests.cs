using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Deployment.Workshop;

[Collection(typeof(MostlyWaiting))]
public sealed partial class NewLabTests
{
    private const string Team = "--Workshop:Team=team-1", Cart = "/api/v1/sites/demo-clustera/cart";

    private static readonly string[] UsersFiles =
        ["notes.txt", "clusters/demo-clustera-backup/kubernetes.jsonl", "reports/report-20260102-030405-mine.json"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task NewLab_AfterAClass_HasTheFilesAndTheAnswersOfAnUnusedOne()
    {
        await using var program = await DemoProgram.Launch("0.05", Team).WhenHealthyAsync();
        program.Http.DefaultRequestHeaders.Authorization = new("Bearer", DemoProgram.Passcode);
        foreach (var path in UsersFiles.Select(file => Path.Combine(program.DataDirectory, file)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            await File.WriteAllTextAsync(path, "mine", Ct);
        }
        var unused = await DescribeOnceSettledAsync(program);

        await PlayAClassAsync(program);
        Assert.Contains((await DescribeAsync(program)).Except(unused), line => line.Contains("/timeline", StringComparison.Ordinal));
        await DeleteAsync(program, DemoProgram.Passcode);
        await program.StatusBecomesAsync("/readyz", 200);
        await program.HealthyAsync();

        string[] expected = [.. unused, "file demoapp-lab-id"];
        await Until.SeenAsync("no difference from the unused lab", async () =>
        {
            var seen = await DescribeAsync(program);
            var added = seen.Except(expected).Select(line => $"+ {line}");
            return string.Join('\n', added.Concat(expected.Except(seen).Select(line => $"- {line}")));
        }, difference => difference == "");
        Assert.Equal("0", (await program.RedisAsync(1, "EXISTS", "hello")).Output.Trim());
        Assert.DoesNotContain("mine", (await program.KubectlAsync("get", "configmaps")).Succeeded().Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NewLab_WithAGeneratedPasscodeAndFreePorts_KeepsItsUsersConnected_AndTheirConsoleReturnsToConnect()
    {
        await using var program = await DemoProgram.Launch("0.05", Team, "--Presenter:Passcode=random", "--Lab:Reset=true")
            .WhenHealthyAsync();
        var passcode = Regex.Match(program.Output, @"Passcode +(\S+)").Groups[1].Value;
        program.Http.DefaultRequestHeaders.Authorization = new("Bearer", passcode);
        var downloaded = Path.Combine(program.Folder, "downloaded");
        await File.WriteAllTextAsync(downloaded, await program.Http.GetStringAsync("/api/v1/lab/kubeconfig", Ct), Ct);
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(program.SignInLink, 1440, 900);
        var (step, shop) = (console.Locator("#guide [aria-current=step]"), console.FrameLocator("#shop iframe"));
        (await program.KubectlAsync("--kubeconfig", downloaded, "get", "rec")).Succeeded();
        await shop.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
        await Expect(shop.Locator("#cart")).ToContainTextAsync("Majority Mug");
        await Expect(step).ToHaveTextAsync("Put something at stake");

        await DeleteAsync(program, passcode);

        await Expect(step).ToHaveTextAsync("Connect");
        await Expect(shop.Locator("#cart")).Not.ToContainTextAsync("Majority Mug");
        await program.StatusBecomesAsync("/readyz", 200);
        Assert.True(await console.EvaluateAsync<bool>("async () => (await (await fetch('/api/v1/me')).json()).presenter"));
        var writes = JsonNode.Parse(
            await console.EvaluateAsync<string>("async () => (await fetch('/api/v1/sites/demo-clustera/shop')).text()"))!["writes"]!;
        Assert.Equal((0, 0), ((int)writes["notHere"]!, (int)writes["lost"]!));
        Assert.Equal(200, await program.StatusAsync("/api/v1/lab/kubeconfig"));
        (await program.KubectlAsync("--kubeconfig", downloaded, "get", "rec")).Succeeded();
        await Expect(step).ToHaveTextAsync("Put something at stake");
    }

    [Theory]
    [InlineData(Signals.Kill)]
    [InlineData(PosixSignal.SIGTERM)]
    public async Task Signal_AfterTheRequest_EndsTheProgram_AndItsNextStartIsANewLab(PosixSignal signal)
    {
        await using var first = await DemoProgram.Launch("0.05", Team).WhenHealthyAsync();
        (await first.RedisAsync(0, "SET", "hello", "world")).Succeeded();
        (await first.KubectlAsync("create", "configmap", "mine")).Succeeded();
        await WaitForAsync(first, "/api/v1/progress", progress => $"{progress["step"]}" == "stake");

        await DeleteAsync(first, DemoProgram.Passcode);
        Assert.True(first.Process.Signal(signal));
        await first.ExitAsync();

        await using var second = await DemoProgram.RestartAsync(first, Team);
        await second.HealthyAsync();
        Assert.Equal("connect", $"{(await ReadAsync(second, "/api/v1/progress"))["step"]}");
        Assert.Equal("0", (await second.RedisAsync(0, "EXISTS", "hello")).Output.Trim());
        Assert.DoesNotContain("mine", (await second.KubectlAsync("get", "configmaps")).Succeeded().Output, StringComparison.Ordinal);
    }

    /// <summary>The class leaves in the middle of a drill, and with the emergency stop pressed.</summary>
    private static async Task PlayAClassAsync(DemoProgram program)
    {
        (await program.KubectlAsync("create", "configmap", "mine")).Succeeded();
        (await program.RedisAsync(0, "SET", "hello", "world")).Succeeded();
        using var mug = new StringContent("""{"product":"mug"}""", Encoding.UTF8, "application/json");
        (await program.Http.PostAsync(Cart, mug, Ct)).EnsureSuccessStatusCode().Dispose();
        await program.ReadyToReportAsync();
        await program.DoAsync(Requests.Break);
        await program.DoAsync(Requests.Reset);
        await Until.TrueAsync("a stored report", () => Directory.GetFiles(Path.Combine(program.DataDirectory, "reports")).Length > 1);
        await program.BeginAsync("""{"kind":"drill","incident":6}""");
        await WaitForAsync(program, "/api/v1/drill", drill => drill.Status() == "running");
        await program.AskAsync("{}", "/stop");
    }

    private static async Task DeleteAsync(DemoProgram program, string passcode)
    {
        using var request = new HttpRequestMessage(HttpMethod.Delete, "/api/v1/lab");
        request.Headers.Authorization = new("Bearer", passcode);
        using var response = await program.Http.SendAsync(request, Ct);
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
    }

    private static async Task<string[]> DescribeOnceSettledAsync(DemoProgram program)
    {
        await program.ReadyToReportAsync();
        string[] last = [];
        return await Until.SeenAsync("the same answers twice", () => DescribeAsync(program), seen =>
        {
            var isSame = seen.SequenceEqual(last);
            last = seen;
            return isSame;
        });
    }

    /// <summary>Returns a line for each file, and for each value that a GET of the API returns.</summary>
    private static async Task<string[]> DescribeAsync(DemoProgram program)
    {
        List<string> lines =
        [
            .. Directory.EnumerateFiles(program.DataDirectory, "*", SearchOption.AllDirectories)
                .Select(file => $"file {Path.GetRelativePath(program.DataDirectory, file)}"),
        ];
        var document = await ReadAsync(program, "/swagger/v1/swagger.json");
        var paths =
            from path in document["paths"]!.AsObject()
            where path.Key.StartsWith("/api/", StringComparison.Ordinal) && path.Value!["get"] is not null
            // An id comes from one of the lists, and a stream never ends.
            where !path.Key.Contains("{id}", StringComparison.Ordinal) && !path.Key.EndsWith("/stream", StringComparison.Ordinal)
            select path.Key.Replace("{cluster}", "demo-clustera", StringComparison.Ordinal);
        foreach (var path in paths)
        {
            using var response = await program.Http.GetAsync(path, Ct);
            var text = await response.Content.ReadAsStringAsync(Ct);
            var isJson = response.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) == true;
            lines.AddRange(isJson ? Flatten(JsonNode.Parse(text), path) : [$"{path} {text}"]);
        }
        // What the timeline has measured depends on the machine's load, so only its operations count.
        lines.RemoveAll(line => Regex.IsMatch(line, "^/api/v1/timeline(?!.*[Oo]peration)"));
        return [.. lines.Select(line => Varying().Replace(line, "#")).Distinct().Order(StringComparer.Ordinal)];
    }

    private static IEnumerable<string> Flatten(JsonNode? node, string path) => node switch
    {
        JsonObject fields => fields.SelectMany(field => Flatten(field.Value, $"{path}.{field.Key}")),
        JsonArray items => items.SelectMany(item => Flatten(item, $"{path}[]")),
        _ => [$"{path} {node}"],
    };

    private static Task<JsonNode> WaitForAsync(DemoProgram program, string path, Func<JsonNode, bool> isSeen) =>
        Until.SeenAsync(path, () => ReadAsync(program, path), isSeen);

    private static async Task<JsonNode> ReadAsync(DemoProgram program, string path) =>
        JsonNode.Parse(await program.Http.GetStringAsync(path, Ct))!;

    /// <summary>Matches ids, times and measurements, which differ between any two labs.</summary>
    [GeneratedRegex(@"[0-9a-f-]{8,}|(-?\d[\d.]*[smh]?)+")]
    private static partial Regex Varying();
}
