using System.Text.RegularExpressions;
using DemoApp.Platform.Background;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace DemoApp.Tests.Architecture;

/// <summary>Holds the application to "Background work" in docs/architecture.md.</summary>
public sealed partial class BackgroundRuleTests
{
    private static readonly Type[] HostedServices =
        [.. typeof(Program).Assembly.GetTypes().Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(IHostedService)))];

    private static readonly (string Name, string Text)[] Sources =
    [
        .. SourceDependencies.Parts.Values
            .Select(part => Path.Combine([WhoMayReachWhomTests.Root, "src", .. part.Split('.')]))
            .SelectMany(folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
            .Select(file => (Path.GetFileNameWithoutExtension(file), File.ReadAllText(file))),
    ];

    [Fact]
    public void HostedService_WithALoop_RunsItAsABackgroundLoop()
    {
        var others = HostedServices.Where(type => !type.IsAssignableTo(typeof(LoopService))).ToArray();

        Assert.DoesNotContain(others, type => type.IsAssignableTo(typeof(BackgroundService)));
        Assert.DoesNotContain(others, type => Sources.Single(source => source.Name == type.Name).Text is var text
            && Loop().IsMatch(text) && !text.Contains($"new {nameof(BackgroundLoop)}(", StringComparison.Ordinal));
    }

    [Fact]
    public void Event_OfTheApplication_IsRaisedThroughAnErrorBoundary()
    {
        var raisedDirectly =
            from source in Sources
            from declaration in Event().Matches(source.Text)
            let name = declaration.Groups["name"].Value
            where Regex.IsMatch(source.Text, $@"\b{name}(\??\.Invoke)?\(")
            select $"{source.Name}.{name}";

        // The one subscriber of this event only wakes a prober.
        Assert.Equal(["TestdbConnection.Broken"], raisedDirectly);
    }

    [GeneratedRegex(@"\bwhile \(|\bawait foreach\b")]
    private static partial Regex Loop();

    [GeneratedRegex(@"\bevent \S.*\? (?<name>\w+);")]
    private static partial Regex Event();
}
