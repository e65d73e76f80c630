using System.Text.Json;
using System.Text.RegularExpressions;
using DemoApp.Platform.Files;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace DemoApp.Tests.Platform.Telemetry;

/// <summary>The dashboard and the rules ask only for what docs/metrics.md names; that is held against a running program elsewhere.</summary>
public sealed partial class TelemetryFilesTests
{
    private static readonly HashSet<string> Documented =
        [.. Row().Matches(Read("docs/metrics.md")).Select(row => row.Groups[1].Value)];

    [Fact]
    public void Dashboard_AsksForMetricsThatExist_WithAPanelForEachOutageMetric()
    {
        using var dashboard = JsonDocument.Parse(Read("k8s/telemetry/dashboard.json"));
        var panels = dashboard.RootElement.GetProperty("panels").EnumerateArray()
            .Where(panel => panel.TryGetProperty("targets", out _)).ToArray();
        var asked = panels.SelectMany(panel => panel.GetProperty("targets").EnumerateArray())
            .SelectMany(target => NamesIn(target.GetProperty("expr").GetString()!)).ToHashSet();

        Assert.Empty(asked.Except(Documented));
        Assert.Empty(Documented.Where(name => name.StartsWith("demoapp_", StringComparison.Ordinal))
            .Except(asked).Except(["demoapp_build_info", "demoapp_live_sequence"]));
        Assert.Equal(panels.Length, panels.Select(panel => panel.GetProperty("id").GetInt32()).Distinct().Count());
    }

    [Fact]
    public void Rules_AskForMetricsThatExist_AndSayWhatToDo()
    {
        var file = new YamlStream();
        file.Load(new StringReader(Read("k8s/telemetry/alerts.yaml")));
        var rules = (YamlSequenceNode)file.Documents[0].RootNode["groups"][0]["rules"];

        Assert.Equal(rules.Count(), rules.Select(rule => $"{rule["alert"]}").Distinct().Count());
        Assert.All(rules, rule =>
        {
            var expression = $"{rule["expr"]}";
            Assert.True(NamesIn(expression).Any() || expression.StartsWith("up{", StringComparison.Ordinal), expression);
            Assert.Empty(NamesIn(expression).Except(Documented));
            Assert.Contains($"{rule["labels"]["severity"]}", (string[])["critical", "warning"]);
            Assert.NotEmpty($"{rule["annotations"]["summary"]}");
            Assert.NotEmpty($"{rule["annotations"]["action"]}");
        }, throwIfEmpty: true);
    }

    /// <summary>A histogram is asked for by its parts.</summary>
    private static IEnumerable<string> NamesIn(string expression) =>
        Name().Matches(expression).Select(name => Part().Replace(name.Value, ""));

    private static string Read(string path) => File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path));

    [GeneratedRegex(@"(?m)^\| `(\w+)` \|")]
    private static partial Regex Row();

    [GeneratedRegex(@"\b(demoapp|process|dotnet)_\w+")]
    private static partial Regex Name();

    [GeneratedRegex("(?<=_seconds)_(bucket|sum|count)$")]
    private static partial Regex Part();
}
