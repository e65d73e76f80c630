using DemoApp.Cli;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class ManifestsTests : IDisposable
{
    private static readonly string Sources = Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "k8s");
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-manifests-").FullName;

    private string Role => Path.Combine(folder, "base", "role.yaml");

    [Fact]
    public void EmptyFolder_GetsEachFileOfTheRepository()
    {
        Assert.Contains(folder, Run(), StringComparison.Ordinal);

        Assert.Equal(Files(Sources), Files(folder));
        Assert.All(Files(Sources), file => Assert.Equal(File.ReadAllText(Path.Combine(Sources, file)), File.ReadAllText(Path.Combine(folder, file))));
    }

    [Fact]
    public void ChangedFile_StaysAndNothingElseIsWritten_UnlessForced()
    {
        Run();
        File.WriteAllText(Role, "mine");
        var missing = Path.Combine(folder, "base", "service.yaml");
        File.Delete(missing);

        var refusal = Assert.Throws<OptionsValidationException>(() => Run());

        Assert.Equal($"{Role} differs from this version's.", refusal.Failures.First());
        Assert.Equal("mine", File.ReadAllText(Role));
        Assert.False(File.Exists(missing));

        Run("--force");
        Assert.Equal(File.ReadAllText(Path.Combine(Sources, "base", "role.yaml")), File.ReadAllText(Role));
    }

    [Fact]
    public void FolderThatCannotBe_IsOneSentence()
    {
        File.WriteAllText(Path.Combine(folder, "base"), "a file");

        Assert.Contains("cannot be written", Assert.Single(Assert.Throws<OptionsValidationException>(() => Run()).Failures), StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private static string[] Files(string root) =>
        [.. Directory.GetFiles(root, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(root, file)).Order(StringComparer.Ordinal)];

    private string Run(params string[] options) =>
        OtherCommands.Answer(Arguments.Read(["manifests", folder, .. options]), new AppFolders(folder, IsCheckout: false, folder))!;
}
