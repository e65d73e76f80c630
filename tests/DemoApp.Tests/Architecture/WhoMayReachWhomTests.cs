using System.Reflection;
using DemoApp.Features.Shop;
using DemoApp.Lab.Database;
using DemoApp.Lab.Hosting;
using DemoApp.Lab.KubeApi;
using NetArchTest.Rules;
using Xunit;

namespace DemoApp.Tests.Architecture;

/// <summary>Holds the table "Who may use whom" of docs/architecture.md.</summary>
public sealed class WhoMayReachWhomTests
{
    private const string Kubernetes = "k8s";
    private static readonly Assembly Application = typeof(ShopStore).Assembly;
    private static readonly Assembly[] Lab = [typeof(LabOptions).Assembly, typeof(KubeApiServer).Assembly, typeof(SiteDatabase).Assembly];
    private static readonly Dictionary<string, string> Libraries = new(StringComparer.Ordinal)
    {
        ["KubernetesClient"] = Kubernetes, ["StackExchange.Redis"] = "StackExchange.Redis", ["ASP.NET Core"] = "Microsoft.AspNetCore", ["Garnet"] = "Garnet",
        ["ModelContextProtocol"] = "ModelContextProtocol",
    };

    private static readonly Dictionary<string, string[]> Table = Read();

    public static TheoryData<string> Parts => [.. Table.Keys];

    [Theory]
    [MemberData(nameof(Parts))]
    public void Part_UsesOnlyWhatTheTableAllows(string part)
    {
        var all = Table.Keys.Select(NamespaceOf).Concat(Libraries.Values);
        var allowed = Table[part].Select(NamespaceOf).Append(NamespaceOf(part));
        Holds(NamespaceOf(part), all.Except(allowed));
    }

    [Fact]
    public void Table_NamesEveryPart()
    {
        var parts = Lab.Append(Application).SelectMany(assembly => assembly.GetTypes()).Select(type => type.Namespace?.Split('.'))
            .Where(names => names is ["DemoApp", not "Lab", ..] or ["DemoApp", "Lab", _, ..])
            .Select(names => names![1] == "Lab" ? $"Lab.{names[2]}" : names[1]).Distinct();
        Assert.Equal(parts.Order(StringComparer.Ordinal), Table.Keys.Order(StringComparer.Ordinal));
    }

    /// <summary>It may read KubernetesClient's models: they tell it the fields of the built-in kinds. It never asks a server.</summary>
    [Fact]
    public void KubeApi_AsksNoServer() => Holds("DemoApp.Lab.KubeApi", ["k8s.Kubernetes", "k8s.KubernetesClientConfiguration"]);

    /// <summary>Who only shows or signs in changes no cluster.</summary>
    [Theory]
    [InlineData("Live")]
    [InlineData("Timeline")]
    [InlineData("Admin")]
    public void Part_ThatOnlyShows_CommandsNothing(string part) =>
        Holds($"DemoApp.{part}", ["DemoApp.Operations.OperationEngine", "DemoApp.Clusters.ClusterCommands"]);

    [Fact]
    public void Application_NamesTheLabOnlyInItsTableOfContents()
    {
        var naming = Types.InAssembly(Application).That().HaveDependencyOnAny("DemoApp.Lab").GetTypes().Select(t => t.FullName!).ToArray();
        Assert.All(naming, name => Assert.StartsWith("Program", name, StringComparison.Ordinal));
    }

    private static Dictionary<string, string[]> Read()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "DemoApp.sln")))
        {
            folder = folder.Parent!;
        }
        return File.ReadLines(Path.Combine(folder.FullName, "docs", "architecture.md"))
            .SkipWhile(line => line != "## Who may use whom").Where(line => line.StartsWith('|')).Skip(2)
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToDictionary(cells => cells[1], cells => cells[2].Split(", ", StringSplitOptions.RemoveEmptyEntries), StringComparer.Ordinal);
    }

    private static string NamespaceOf(string part) => Libraries.GetValueOrDefault(part) ?? $"DemoApp.{part}";

    private static void Holds(string part, IEnumerable<string> never)
    {
        // The namespace itself and those below it, not those that merely begin with the same letters.
        var types = Types.InAssemblies([.. Lab, Application]).That()
            .ResideInNamespaceMatching($@"^{part.Replace(".", @"\.", StringComparison.Ordinal)}(\.|$)");
        Assert.NotEmpty(types.GetTypes());
        var result = types.ShouldNot().HaveDependencyOnAny([.. never]).GetResult();
        Assert.True(result.IsSuccessful, $"{part} must not use {string.Join(", ", never)}, but these do: {string.Join(", ", result.FailingTypeNames ?? [])}");
    }
}
