using System.Globalization;
using System.Text;
using System.Text.Json;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>
/// Every operation of the OpenAPI document, with what no honest caller sends. <c>DEMOAPP_FUZZ_CASES</c> sets how many (a night: 1,000,000),
/// <c>DEMOAPP_FUZZ_SEED</c> which; a case that failed is found again by both.
/// </summary>
[Collection(typeof(Measured))]
[CiTier]
public sealed class OperationFuzzTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const int UsualSeed = 20_261_125;
    private const int AtOnce = 16;
    private static readonly string[] Outages = ["\"NotReachable\"", "\"NoAnswer\"", "Redis is not reachable", "gateway timeout", " 503 "];

    [Fact]
    public async Task EveryOperation_WithHostileInput_AnswersWithoutAMistakeOfItsOwn()
    {
        var cases = Seeds.Count(few: 2000, many: 10_000, "DEMOAPP_FUZZ_CASES");
        var seed = Setting("DEMOAPP_FUZZ_SEED", UsualSeed);
        using var client = program.Client();
        using var document = JsonDocument.Parse(await client.GetStringAsync(new Uri("/swagger/v1/swagger.json", UriKind.Relative), TestContext.Current.CancellationToken));
        var all = OpenApiOperation.Read(document.RootElement);
        Assert.True(all.Count > 20);
        // Those that change something oftener: they look at more of what is sent.
        OpenApiOperation[] operations = [.. all, .. Enumerable.Repeat(all.Where(one => one.Changes), 5).SelectMany(one => one)];
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var wrong = new List<string>();
        var statuses = new Dictionary<int, int>();

        await Parallel.ForAsync(0, cases, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = TestContext.Current.CancellationToken }, async (n, ct) =>
        {
            var values = new HostileValues(seed + n);
            var operation = operations[n % operations.Length];
            var request = HostileRequest.Make(operation, values, values.Below(2) == 0 ? RunningApplication.Passcode : null);
            var (status, text) = await RawHttp.AskAsync(program.Address, request, ct, wholeAnswer: !operation.Path.EndsWith("stream", StringComparison.Ordinal));
            lock (wrong)
            {
                statuses[status] = statuses.GetValueOrDefault(status) + 1;
                if (IsWrong(status, text))
                {
                    wrong.Add($"case {n} of seed {seed}: {Begin(Encoding.UTF8.GetString(request))} → {Begin(text)}");
                }
            }
        });

        TestContext.Current.TestOutputHelper!.WriteLine(string.Join(", ", statuses.OrderBy(one => one.Key).Select(one => $"{one.Key}: {one.Value}")));
        Assert.True(wrong.Count == 0, string.Join("\n", wrong.Take(10)));
        Assert.Empty(program.Errors);
        Assert.Equal("ok", await client.GetStringAsync(new Uri("/livez", UriKind.Relative), TestContext.Current.CancellationToken));
        Assert.InRange(GC.GetTotalMemory(forceFullCollection: true) - before, long.MinValue, 100_000_000);
    }

    /// <summary>5xx is for outages, which name themselves, and for a cluster that cannot be told. No answer holds a header of the caller's making.</summary>
    private static bool IsWrong(int status, string text) =>
        (status >= 500 && !Outages.Any(text.Contains)) || text.Contains("\nX-Injected", StringComparison.OrdinalIgnoreCase)
        || text.Contains("   at DemoApp", StringComparison.Ordinal);

    private static string Begin(string text) => text.Length > 700 ? text[..700] : text;

    private static int Setting(string name, int usual) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : usual;
}
