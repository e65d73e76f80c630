using System.Text.RegularExpressions;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed partial class TeamManifestsTests : IDisposable
{
    private const string Image = "--image registry.example:5000/demoapp:v1";
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-teams-").FullName;

    private string Sheet => Path.Combine(folder, "sheet.md");

    [Fact]
    public async Task Teams_WrittenAgainWithMore_KeepTheirPasscodes()
    {
        await RunAsync($"--teams 2 {Image}");
        var before = ReadPasscodes();

        var run = await RunAsync($"--teams 3 {Image} --gateway edge/public --domain lab.example");

        var after = ReadPasscodes();
        Assert.Equal((0, 0), (run.ExitCode, run.Errors.Length));
        Assert.Equal(before, after[..2]);
        Assert.Equal(3, after.Distinct().Count());
        Assert.Contains($"https://team-3.lab.example/admin\n    Passcode  {after[2]}\n", File.ReadAllText(Sheet), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Passcodes_AreOnlyInFilesThatTheOwnerReadsAndGitIgnores()
    {
        await RunAsync($"--teams 1 {Image}");

        var secret = Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
            .Where(file => File.ReadAllText(file).Contains(ReadPasscodes()[0], StringComparison.Ordinal)).Order().ToList();

        Assert.Equal([Sheet, Path.Combine(folder, "team-1", "presenter.env")], secret);
        foreach (var file in secret)
        {
            Assert.Contains($"{Path.GetFileName(file)}*", File.ReadAllLines(Path.Combine(folder, ".gitignore")));
            if (!OperatingSystem.IsWindows())
            {
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
            }
        }
    }

    [Fact]
    public async Task Sheet_WithoutAGateway_NamesThePortForwardAndItsRole()
    {
        await RunAsync($"--teams 2 {Image}");

        var port = new DemoApp.Lab.Hosting.LabOptions().KubernetesPort;
        var sheet = File.ReadAllText(Sheet);
        Assert.Contains(
            $"kubectl -n demoapp-team-2 port-forward deployment/demoapp 8080 {port} {port + 1}\n", sheet, StringComparison.Ordinal);
        Assert.Contains("--role demoapp-port-forward", sheet, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--teams 1", null, "already has team-2")]
    [InlineData("--teams 3", "kustomization.yaml", "has other files")]
    [InlineData("--teams 3", "team-2/presenter.env", "has no passcode")]
    [InlineData("--teams 3", "manifests/base/service.yaml", "differs from this version's")]
    public async Task Run_ThatWouldLoseSomething_WritesNothing(string teams, string? edited, string error)
    {
        await RunAsync($"--teams 2 {Image}");
        var sheet = File.ReadAllText(Sheet);
        if (edited is not null)
        {
            File.WriteAllText(Path.Combine(folder, edited), "# Mine\n");
        }

        var run = await RunAsync($"{teams} {Image}");

        Assert.Equal((1, sheet), (run.ExitCode, File.ReadAllText(Sheet)));
        Assert.Contains(error, run.Errors[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--teams 2", "--teams needs --image. Add --image registry.example/demoapp:v1.")]
    [InlineData(Image, "--image needs --teams. Add --teams 10.")]
    [InlineData($"--teams 0 {Image}", "--teams is '0'. Use a number from 1 to 200.")]
    [InlineData($"--teams 201 {Image}", "--teams is '201'. Use a number from 1 to 200.")]
    [InlineData($"--teams 2 --teams 3 {Image}", "--teams takes one value. Give it once.")]
    [InlineData("--teams 2 --image /demoapp:v1", "--image is '/demoapp:v1'. Use an image such as registry.example/demoapp:v1.")]
    [InlineData($"--teams 2 {Image} --gateway a/b", "--gateway needs --domain. Add --domain workshop.example.")]
    [InlineData($"--teams 2 {Image} --domain a.example", "--domain needs --gateway. Add --gateway NAMESPACE/NAME.")]
    [InlineData(
        $"--teams 2 {Image} --gateway b --domain a.example",
        "--gateway is 'b'. Use the Gateway's NAMESPACE/NAME, from kubectl get gateway -A.")]
    [InlineData(
        $"--teams 2 {Image} --gateway a/b --domain *.example",
        "--domain is '*.example'. Use a domain in lower case, such as workshop.example.")]
    public async Task Flags_ThatAreWrong_SayWhatToWrite(string flags, string error)
    {
        var run = await RunAsync(flags);

        Assert.Equal((1, error), (run.ExitCode, Assert.Single(run.Errors)));
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    [Fact]
    public async Task Teams_WithoutTheCommand_StartNoDemo()
    {
        var run = await CommandRun.RunAsync("--teams", "3");

        Assert.Equal((1, "--teams only works with the manifests command."), (run.ExitCode, Assert.Single(run.Errors)));
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private Task<CommandRun> RunAsync(string flags) => CommandRun.RunAsync(["manifests", folder, .. flags.Split(' ')]);

    private string[] ReadPasscodes() => [.. Passcode().Matches(File.ReadAllText(Sheet)).Select(match => match.Value)];

    [GeneratedRegex(@"(?<=Passcode  )(\w{4}-){3}\w{4}")]
    private static partial Regex Passcode();
}
