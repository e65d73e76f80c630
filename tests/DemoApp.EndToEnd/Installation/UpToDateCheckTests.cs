using System.Xml.Linq;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Installation;

/// <summary>The up-to-date check of "dotnet run", with the real SDK, around a program that compiles in a moment.</summary>
public sealed class UpToDateCheckTests : IDisposable
{
    private const string Targets = "src/DemoApp/UpToDateCheck.targets";
    private const string Project = "src/DemoApp/DemoApp.csproj";
    private readonly string root = Directory.CreateTempSubdirectory("demoapp run ").FullName;

    [Fact]
    public async Task Run_BuildsAfterEveryKindOfChange_AndOnlyThen()
    {
        WriteCheckout();
        Assert.Equal(("one", true), await RunAsync());
        Assert.Equal(("one", false), await RunAsync());

        Write("src/Other/Word.cs", """static class Word { public const string Text = "two"; }""");
        Assert.Equal(("two", true), await RunAsync());

        File.Delete(Path.Combine(root, "wwwroot/site.css"));
        Assert.Equal(("two", true), await RunAsync());

        File.Delete(Path.Combine(root, "src/DemoApp/bin/Debug/net10.0/DemoApp.dll"));
        Assert.Equal(("two", true), await RunAsync());

        Assert.Equal(("two", false), await RunAsync("--", "--Presenter:Passcode=it's; $(a) 100%"));
        Assert.Equal(("two", true), await RunAsync("--property:Unused=1"));
    }

    public void Dispose() => Directory.Delete(root, recursive: true);

    private void WriteCheckout()
    {
        // The real project file, less everything that has nothing to do with the check.
        var project = XElement.Load(Path.Combine(Repository.Root, Project));
        project.Elements().Where(one => !one.ToString().Contains("UpToDateCheck", StringComparison.Ordinal)).Remove();
        Write(Project, project.ToString());
        Write(Targets, File.ReadAllText(Path.Combine(Repository.Root, Targets)));
        Write("Directory.Build.props", """
            <Project>
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net10.0</TargetFramework>
                <RepoRoot>$(MSBuildThisFileDirectory)</RepoRoot>
              </PropertyGroup>
              <ItemGroup>
                <Compile Include="../Other/*.cs" />
                <WebAsset Include="$(RepoRoot)wwwroot/**" />
              </ItemGroup>
              <Target Name="NoteBuild" BeforeTargets="CoreCompile">
                <Touch Files="$(RepoRoot)built" AlwaysCreate="true" />
              </Target>
            </Project>
            """);
        Write("src/DemoApp/Program.cs", "System.Console.Write(Word.Text);");
        Write("src/Other/Word.cs", """static class Word { public const string Text = "one"; }""");
        Write("wwwroot/site.css", "");
    }

    private void Write(string file, string text)
    {
        var path = Path.Combine(root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    private async Task<(string Output, bool WasBuilt)> RunAsync(params string[] arguments)
    {
        var marker = Path.Combine(root, "built");
        File.Delete(marker);
        var environment = new Dictionary<string, string> { ["DOTNET_NOLOGO"] = "1", ["UseSharedCompilation"] = "false" };
        var run = await Tool.RunAsync(
            "dotnet", ["run", "--project", Path.Combine(root, "src", "DemoApp"), .. arguments], TimeSpan.FromMinutes(4), environment);
        run.Succeeded();
        return (run.Output.Trim(), File.Exists(marker));
    }
}
