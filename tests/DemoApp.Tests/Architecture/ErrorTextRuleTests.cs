using System.Text.RegularExpressions;
using Xunit;

namespace DemoApp.Tests.Architecture;

/// <summary>
/// An exception's message may name an account, an address or a password, so it reaches a text only through ErrorText. That is checked where
/// other programs' exceptions arrive: in Kubernetes/ and Redis/, and in each handler that catches everything.
/// </summary>
public sealed partial class ErrorTextRuleTests
{
    private const string Parses = "recognizes an error by its text";
    private const string Logs = "only logs it";
    private const string Starts = "only the terminal shows a kubeconfig's mistake, at the start";
    private const string NoException = "is no exception's message";

    private static readonly (string File, int Count, string Reason)[] Allowed =
    [
        ("Features/Operations/Storage/OperationRecord.cs", 1, Logs),
        ("Kubernetes/ApiConnection.cs", 2, Starts),
        ("Kubernetes/ClusterServices.cs", 1, Starts),
        ("Kubernetes/Discovery/ClusterDiscovery.cs", 1, Starts),
        ("Kubernetes/Kubeconfigs/KubeconfigFile.cs", 1, Starts),
        ("Kubernetes/Kubeconfigs/PluginProcess.cs", 1, "quotes it together with the plugin's install hint"),
        ("Kubernetes/PodExec.cs", 1, NoException),
        ("Kubernetes/RequestOutcome.cs", 1, Parses),
        ("Kubernetes/Tunnels/PortForward.cs", 1, Parses),
        ("Kubernetes/Watches/ClusterReports.cs", 1, NoException),
        ("Kubernetes/Watches/WatchLog.cs", 1, NoException),
        ("Redis/Canary.cs", 1, "runs only in the lab, where everybody reads the whole cause"),
        ("Redis/Connections/ConnectDiagnosis.cs", 1, Logs),
        ("Redis/Connections/KeyCheck.cs", 1, Parses),
        ("Redis/Connections/TestdbConnection.cs", 1, Logs),
        ("Redis/Probing/CommandProbes.cs", 3, Parses),
        ("Redis/Routes/ConnectionSpreader.cs", 1, Logs),
        ("Redis/Routes/Failback.cs", 1, Logs),
        ("Redis/Routes/ReplicationHeartbeat.cs", 1, Parses),
        ("Redis/TestdbFailure.cs", 2, Parses),
        ("Redis/Tracing/TestdbTrace.cs", 2, "only the owner's collector gets a span"),
    ];

    [Fact]
    public void Message_OfAnotherProgramsException_IsReadOnlyInTheListedPlaces()
    {
        var project = Path.Combine(WhoMayReachWhomTests.Root, "src", "DemoApp");
        var found =
            from path in Directory.EnumerateFiles(project, "*.cs", SearchOption.AllDirectories)
            let name = Path.GetRelativePath(project, path).Replace('\\', '/')
            where !name.StartsWith("obj/", StringComparison.Ordinal)
            let count = CountMessages(name, File.ReadAllText(path))
            where count > 0
            select $"{name}: {count}";
        var listed = Allowed.Select(place => $"{place.File}: {place.Count}");

        var unlisted = found.Except(listed).ToArray();

        Assert.True(unlisted is [], $"Use ErrorText.From(error) in place of error.Message in {string.Join(", ", unlisted)}");
        Assert.Empty(listed.Except(found));
    }

    [Theory]
    [InlineData("Redis/A.cs", "catch (RedisException e)", "return e.Message;", 2)]
    [InlineData("Features/A.cs", "catch (Exception e)", "return e.Message;", 1)]
    [InlineData("Features/A.cs", "catch (Exception e)", "return $\"failed: {e}\";", 1)]
    [InlineData("Features/A.cs", "catch (Exception e) when (e is not OutOfMemoryException)", "return e.GetBaseException().Message;", 1)]
    [InlineData("Features/A.cs", "catch (Exception e)\n        when (!ct.IsCancellationRequested)", "return e.Message;", 1)]
    [InlineData("Features/A.cs", "catch (Exception e)", "return ErrorText.From(e);", 0)]
    [InlineData("Features/A.cs", "catch (Exception e) when (e is IOException or JsonException)", "return e.Message;", 0)]
    [InlineData("Features/A.cs", "catch (ApiAnswerException e)", "return e.Message;", 0)]
    public void Rule_OnExamples_FindsEachMessage(string file, string clause, string statement, int count)
    {
        var source = $"    {clause}\n    {{\n        {statement}\n    }}\n    return failure.Message;\n";

        Assert.Equal(count, CountMessages(file, source));
    }

    private static int CountMessages(string file, string source)
    {
        if (file.StartsWith("Kubernetes/", StringComparison.Ordinal) || file.StartsWith("Redis/", StringComparison.Ordinal))
        {
            return Message().Count(source);
        }

        var catchAlls = Handler().Matches(source).Where(handler => !TypeTest().IsMatch(handler.Groups["filter"].Value));
        return catchAlls.Sum(handler => CountInBody(handler.Groups["body"].Value, handler.Groups["name"].Value));

        static int CountInBody(string body, string name) =>
            Message().Count(body) + Regex.Count(body, $@"\{{{name}\}}|\b{name}\.ToString\(");
    }

    [GeneratedRegex(@"\.Message\b")]
    private static partial Regex Message();

    /// <summary>The body ends at the first closing brace that is indented as far as the clause.</summary>
    [GeneratedRegex(@"^(?<indent> *)catch \(Exception (?<name>\w+)\)(?<filter>.*?)^\k<indent>\{(?<body>.*?)^\k<indent>\}",
        RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Handler();

    /// <summary>Matches a filter that names the types which it catches.</summary>
    [GeneratedRegex(@" is [A-Z]")]
    private static partial Regex TypeTest();
}
