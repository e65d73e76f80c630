using System.Reflection;
using DemoApp.Common;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Features.Talk;
using DemoApp.Kubernetes;
using DemoApp.Lab.Database;
using DemoApp.Lab.Hosting;
using DemoApp.Lab.KubeApi;
using DemoApp.Tester;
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
        ["KubernetesClient"] = Kubernetes, ["StackExchange.Redis"] = "StackExchange.Redis", ["ASP.NET Core"] = "Microsoft.AspNetCore",
        ["KeraLua"] = "KeraLua", ["ModelContextProtocol"] = "ModelContextProtocol", ["YARP"] = "Yarp",
    };

    private static readonly Types AllTypes = Types.InAssemblies([.. Lab, Application, typeof(AppTest).Assembly, typeof(RedisUrl).Assembly]);
    internal static readonly string Root = FindRoot();
    private static readonly Dictionary<string, string[]> Table = Read();
    private static readonly Dictionary<string, string[]> Uses = SourceDependencies.Read(Path.Combine(Root, "src", "DemoApp"));

    public static TheoryData<string> Parts => [.. Table.Keys];

    [Theory]
    [MemberData(nameof(Parts))]
    public void Part_UsesOnlyWhatTheTableAllows(string part)
    {
        var all = Table.Keys.Select(NamespaceOf).Concat(Libraries.Values);
        var allowed = Table[part].Select(NamespaceOf).Append(NamespaceOf(part));
        Assert.Empty(Uses.GetValueOrDefault(part, []).Except(Table[part]));
        Holds(NamespaceOf(part), all.Except(allowed));
    }

    [Fact]
    public void Parts_FormNoCircle() => Assert.Empty(SourceDependencies.FindCircles(Uses));

    [Theory]
    [InlineData(typeof(SiteDatabase), "Writing", "Commands")]
    [InlineData(typeof(KubeApiServer), "Writing", "Store")]
    public void Folders_OfALabProject_FormNoCircle(Type entryPoint, string folder, string used)
    {
        var uses = SourceDependencies.ReadFolders(entryPoint, Path.Combine(Root, "src", entryPoint.Namespace!));

        Assert.Contains(used, uses[folder]);
        Assert.Empty(SourceDependencies.FindCircles(uses));
    }

    [Theory]
    [InlineData(typeof(OperationServices), "Api Kinds Engine Storage Model")]
    [InlineData(typeof(TalkServices), "Api Guidance Lessons Stories Setup")]
    [InlineData(typeof(TimelineServices), "Api Pages Documents Storage Findings Figures Seconds Runs Requests Events Model")]
    public void Folders_OfAFeature_UseOnlyThoseToTheirRight(Type entryPoint, string order)
    {
        var layers = order.Split(' ');
        var uses = SourceDependencies.ReadFolders(entryPoint, Path.Combine([Root, "src", .. entryPoint.Namespace!.Split('.')]));

        Assert.Equal(layers.Order(), uses.Keys.Order());
        Assert.All(layers, (folder, index) => Assert.Empty(uses[folder].Intersect(layers[..index])));
        Assert.Empty(SourceDependencies.FindCircles(uses));
    }

    /// <summary>The types at the top of the project put the folders together.</summary>
    [Fact]
    public void Folders_OfTheDatabase_UseNoTypeAboveThem()
    {
        var (assembly, top) = (typeof(SiteDatabase).Assembly, typeof(SiteDatabase).Namespace);
        var above = assembly.GetTypes().Where(type => type.Namespace == top && !type.IsNested).Select(type => type.FullName!);

        var users = Types.InAssembly(assembly).That().ResideInNamespaceStartingWith($"{top}.").And().HaveDependencyOnAny([.. above]);

        Assert.Empty(users.GetTypes());
    }

    [Fact]
    public void Circle_OfTwoParts_IsFound() =>
        Assert.Equal(["A", "B"], SourceDependencies.FindCircles(new() { ["A"] = ["B", "C"], ["B"] = ["A"], ["C"] = [] }).Order());

    [Theory]
    [InlineData("using DemoApp.Auth;", "Auth")]
    [InlineData("endpoint.RequireAuthorization(Auth.Presenter.Policy);", "Auth")]
    [InlineData("var own = Redis.TestdbRoute.Own;", "Redis")]
    [InlineData("var first = Operations.First(); // Auth.Presenter", "")]
    public void Source_ThatUsesOnlyAConstant_IsSeen(string source, string parts) =>
        Assert.Equal(parts, string.Concat(SourceDependencies.UsedBy(source)));

    [Fact]
    public void Table_NamesEveryPart()
    {
        var parts = Lab.SelectMany(assembly => assembly.GetTypes()).Select(type => type.Namespace?.Split('.'))
            .Where(names => names is ["DemoApp", "Lab", _, ..]).Select(names => $"Lab.{names![2]}").Distinct()
            .Concat(SourceDependencies.Parts.Keys).Append("Tester").Append("Common");
        Assert.Equal(parts.Order(StringComparer.Ordinal), Table.Keys.Order(StringComparer.Ordinal));
    }

    /// <summary>It may read KubernetesClient's models: they tell it the fields of the built-in kinds. It never asks a server.</summary>
    [Fact]
    public void KubeApi_AsksNoServer() => Holds("DemoApp.Lab.KubeApi", ["k8s.Kubernetes", "k8s.KubernetesClientConfiguration"]);

    /// <summary>Who only shows or signs in changes no cluster.</summary>
    [Theory]
    [InlineData("Live")]
    [InlineData("Reports")]
    [InlineData("Auth")]
    public void Part_ThatOnlyShows_CommandsNothing(string part)
    {
        Type[] commands = [typeof(OperationEngine), typeof(ClusterCommands), typeof(RecCommands), typeof(PodCommands)];
        Holds(NamespaceOf(part), [.. commands.Select(type => type.FullName!)]);
    }

    [Fact]
    public void Application_NamesTheLabOnlyWhereItStartsOrAdministersIt()
    {
        var naming = Types.InAssembly(Application).That().HaveDependencyOnAny("DemoApp.Lab").GetTypes().Select(t => t.FullName!).ToArray();
        Assert.All(naming, name => Assert.Matches(@"^DemoApp\.(Commands|Composition|Features\.LabAdmin)\.", name), throwIfEmpty: true);
    }

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "DemoApp.sln")))
        {
            folder = folder.Parent!;
        }
        return folder.FullName;
    }

    private static Dictionary<string, string[]> Read()
    {
        return File.ReadLines(Path.Combine(Root, "docs", "architecture.md"))
            .SkipWhile(line => line != "## Who may use whom").Where(line => line.StartsWith('|')).Skip(2)
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToDictionary(cells => cells[1], cells => cells[2].Split(", ", StringSplitOptions.RemoveEmptyEntries), StringComparer.Ordinal);
    }

    private static string NamespaceOf(string part) =>
        Libraries.GetValueOrDefault(part) ?? SourceDependencies.Parts.GetValueOrDefault(part) ?? $"DemoApp.{part}";

    private static void Holds(string part, IEnumerable<string> never)
    {
        // The namespace itself and those below it, not those that merely begin with the same letters.
        var types = AllTypes.That()
            .ResideInNamespaceMatching($@"^{part.Replace(".", @"\.", StringComparison.Ordinal)}(\.|$)");
        Assert.NotEmpty(types.GetTypes());
        var result = types.ShouldNot().HaveDependencyOnAny([.. never]).GetResult();
        Assert.True(result.IsSuccessful, $"{part} must not use {string.Join(", ", never)}, but these do: {string.Join(", ", result.FailingTypeNames ?? [])}");
    }
}
