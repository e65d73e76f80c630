using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class ManifestsTests : IDisposable
{
    private static readonly string Sources = Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "k8s");
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-manifests-").FullName;

    private string Role => Path.Combine(folder, "base", "role.yaml");

    [Fact]
    public async Task EmptyFolder_GetsEachFileOfTheRepository()
    {
        Assert.Contains(folder, (await RunAsync()).Output, StringComparison.Ordinal);

        Assert.Equal(Files(Sources), Files(folder));
        Assert.All(Files(Sources), file => Assert.Equal(File.ReadAllText(Path.Combine(Sources, file)), File.ReadAllText(Path.Combine(folder, file))));
    }

    [Fact]
    public async Task ChangedFile_StaysAndNothingElseIsWritten_UnlessForced()
    {
        await RunAsync();
        File.WriteAllText(Role, "mine");
        var missing = Path.Combine(folder, "base", "service.yaml");
        File.Delete(missing);

        var refusal = await RunAsync();

        Assert.Equal((1, $"{Role} differs from this version's."), (refusal.ExitCode, refusal.Errors[0]));
        Assert.Equal("mine", File.ReadAllText(Role));
        Assert.False(File.Exists(missing));

        await RunAsync("--force");
        Assert.Equal(File.ReadAllText(Path.Combine(Sources, "base", "role.yaml")), File.ReadAllText(Role));
    }

    [Fact]
    public async Task FolderThatCannotBe_IsOneSentence()
    {
        File.WriteAllText(Path.Combine(folder, "base"), "a file");

        Assert.Contains("cannot be written", Assert.Single((await RunAsync()).Errors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Folder_ThatLooksLikeASetting_IsWritten()
    {
        var run = await CommandRun.RunAsync("--force", "manifests", Path.Combine(folder, "a=b"));

        Assert.Equal(0, run.ExitCode);
        Assert.Equal(Files(Sources), Files(Path.Combine(folder, "a=b")));
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private static string[] Files(string root) =>
        [.. Directory.GetFiles(root, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(root, file)).Order(StringComparer.Ordinal)];

    private Task<CommandRun> RunAsync(params string[] options) => CommandRun.RunAsync(["manifests", folder, .. options]);
}
