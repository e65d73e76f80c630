using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Telemetry;

/// <summary>What leaves the program: by OTLP where an endpoint is named, on the console as JSON where that is chosen.</summary>
public sealed class ExportTests
{
    [Fact]
    public async Task Operation_WithACollectorAndJsonLogs_IsExportedAndLoggedWithItsTrace()
    {
        await using var collector = new Collector();
        await using var program = await DemoProgram.Launch("0.1", $"--Telemetry:Otlp={collector.Address}",
            "--OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf", "--OTEL_BSP_SCHEDULE_DELAY=200", "--OTEL_METRIC_EXPORT_INTERVAL=500",
            "--OTEL_BLRP_SCHEDULE_DELAY=200", "--Logging:LogLevel:DemoApp=Information", "--Logging:Console:FormatterName=json").WhenHealthyAsync();
        Assert.Equal(200, await program.StatusAsync("/readyz"));
        var begun = await program.AskAsync("""{"kind":"route","service":"group"}""");
        var (id, trace) = (begun.Body.Id(), $"{begun.Body["traceId"]}");

        foreach (var (signal, words) in new[]
        {
            ("traces", (string[])
                ["demoapp.route", "demoapp.breaker", "PIPELINE", "operation route", "demoapp.operation.id", "PATCH"]),
            ("metrics", ["demoapp.requests", "demoapp.testdb.up", "http.server.request.duration"]),
            ("logs", ["OperationId", "requested by"]),
        })
        {
            await Until.SeenAsync(
                $"{signal} with all words", () => Task.FromResult(string.Join(", ", words.Where(word => !IsTold(collector, signal, word)))),
                missing => missing.Length == 0);
        }
        Assert.DoesNotContain(DemoProgram.Passcode, collector.Told("traces") + collector.Told("logs"), StringComparison.Ordinal);
        Assert.DoesNotContain("/readyz", collector.Told("traces"), StringComparison.Ordinal);

        // The console has one JSON line for each event, with the operation and the trace of its request.
        Assert.Matches("^[0-9a-f]{32}$", trace);
        await Until.TrueAsync(
            "its end in the log", () => EventsOf(program).Any(each => Of(each, "Word") == "Succeeded"), () => program.Output);
        var ofOperation = EventsOf(program).Where(each => Of(each, "OperationId") == id).ToArray();
        Assert.Equal(["Started", "Succeeded"], ofOperation.Select(each => Of(each, "Word")));
        Assert.All(ofOperation, each => Assert.Equal(trace, Of(each, "TraceId")));
        Assert.Contains(ofOperation, each => each["Scopes"]!.AsArray().Any(scope => $"{scope!["OperationId"]}" == id));
    }

    /// <summary>The tracing that is built into ASP.NET Core would export the query as it was sent.</summary>
    [Fact]
    public async Task SignInLink_ThatIsOpened_IsTracedWithoutItsToken()
    {
        await using var collector = new Collector();
        await using var program = await DemoProgram.Launch("0.1", $"--Telemetry:Otlp={collector.Address}",
            "--OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf", "--OTEL_BSP_SCHEDULE_DELAY=200").WhenHealthyAsync();

        using var signedIn = await program.Http.GetAsync(program.SignInLink, TestContext.Current.CancellationToken);

        Assert.True(signedIn.Headers.Contains("Set-Cookie"));
        await Until.SeenAsync("the sign-in's span", () => IsTold(collector, "traces", "/admin/sign-in"), isExported => isExported);
        Assert.DoesNotContain(program.SignInLink.Split("token=")[1], collector.Told("traces"), StringComparison.Ordinal);
    }

    private static bool IsTold(Collector collector, string signal, string word) =>
        collector.Told(signal).Contains(word, StringComparison.Ordinal);

    /// <summary>The banner is for people and no event.</summary>
    private static JsonNode[] EventsOf(DemoProgram program) => [.. program.Output.Split('\n')
        .Where(line => line.StartsWith('{')).Select(line => JsonNode.Parse(line)!)];

    private static string? Of(JsonNode each, string key) => each["State"]?[key] is { } value ? $"{value}" : null;
}
