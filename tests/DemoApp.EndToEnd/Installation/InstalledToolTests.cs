using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Installation;

/// <summary>
/// The package as its user meets it: packed, installed, started from a folder of theirs, and gone again. Where these tests may mount, the program
/// cannot see the sources, cannot write to its own folder, and is an ordinary user's.
/// </summary>
[StartsEarly]
public sealed partial class InstalledToolTests : IDisposable
{
    private const int Nobody = 65534;
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-tool-").FullName;

    private string Tools => Path.Combine(folder, "tools");

    /// <summary>Of who uses it.</summary>
    private string Home => Path.Combine(folder, "home");

    [Fact]
    public async Task Package_Installed_RunsTheDemoWithoutTheSources_AndLeavesOnlyItsData()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The user's folders are those of Linux here.");
        var packages = Path.Combine(folder, "packages");
        // What these tests were built with.
        await DotnetAsync("pack", Path.Combine(Repository.Root, "src", "DemoApp"), "--no-build", "--configuration", Repository.Configuration, "--output", packages);
        await DotnetAsync("tool", "install", "DemoApp", "--tool-path", Tools, "--source", packages);
        Directory.CreateDirectory(Home);
        var mayMount = Environment.IsPrivilegedProcess && (await Tool.RunAsync("unshare", ["--mount", "true"])).ExitCode == 0;
        if (OperatingSystem.IsLinux() && mayMount)
        {
            File.SetUnixFileMode(folder, (UnixFileMode)0b111_101_101);
            await Tool.RunAsync("chown", [$"{Nobody}", Home]);
        }

        using (var process = Start(mayMount, "--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0"))
        using (var lines = new Lines(process))
        {
            await Until.TrueAsync("the banner", () => process.HasExited || lines.Text.Contains("Ctrl-C", StringComparison.Ordinal), () => lines.Text);
            Assert.False(process.HasExited, lines.Text);
            using var browser = new HttpClient { BaseAddress = new Uri(Address().Match(lines.Text).Value) };
            await Until.SeenAsync("the shop", async () => (int)(await browser.GetAsync(new Uri("/", UriKind.Relative))).StatusCode, status => status == 200);
            foreach (var page in new[] { "/", "/admin/sign-in", "/stage" })
            {
                await HasAllItsPartsAsync(browser, page);
            }
            process.Signal(PosixSignal.SIGINT);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.True(process.ExitCode == 0, lines.Text);
        }

        await DotnetAsync("tool", "uninstall", "DemoApp", "--tool-path", Tools);
        var data = Path.Combine(Home, ".local", "share", "DemoApp");
        Assert.True(File.Exists(Path.Combine(data, "kubeconfig")));
        Assert.All(Files(Home), file => Assert.StartsWith(data, file, StringComparison.Ordinal), throwIfEmpty: true);
        // The SDK leaves its own lock files behind.
        Assert.Empty(Files(Tools).Except(Files(Path.Combine(Tools, ".store", ".locks"))));
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private static string[] Files(string below) => Directory.GetFiles(below, "*", SearchOption.AllDirectories);

    /// <summary>Every style, script and picture it names.</summary>
    private static async Task HasAllItsPartsAsync(HttpClient browser, string page)
    {
        var html = await browser.GetStringAsync(new Uri(page, UriKind.Relative), TestContext.Current.CancellationToken);
        var parts = Part().Matches(html).Select(match => match.Groups[1].Value).Distinct().ToArray();
        Assert.NotEmpty(parts);
        foreach (var part in parts)
        {
            var content = await browser.GetByteArrayAsync(new Uri(part, UriKind.Relative), TestContext.Current.CancellationToken);
            Assert.True(content.Length > 0, $"{part} of {page} is empty.");
        }
    }

    private async Task DotnetAsync(params string[] arguments)
    {
        var surroundings = new Dictionary<string, string> { ["DOTNET_CLI_HOME"] = Path.Combine(folder, "cli"), ["DOTNET_NOLOGO"] = "1" };
        (await Tool.RunAsync("dotnet", arguments, TimeSpan.FromMinutes(4), surroundings)).Succeeded();
    }

    private Process Start(bool mayMount, params string[] settings)
    {
        string[] run = ["env", "--default-signal=INT", "-C", Home, Path.Combine(Tools, "demoapp"), .. settings];
        const string alone = """
            mount -t tmpfs none "$1" && mount --bind "$2" "$2" && mount -o remount,ro,bind "$2" && shift 2 && exec "$@"
            """;
        string[] all = !mayMount ? run :
        [
            "unshare", "--mount", "sh", "-c", alone, "sh", Repository.Root, Tools,
            "setpriv", $"--reuid={Nobody}", $"--regid={Nobody}", "--clear-groups", "--no-new-privs", .. run,
        ];
        return Tool.Start(all[0], all[1..], new Dictionary<string, string> { ["HOME"] = Home, ["XDG_DATA_HOME"] = "" });
    }

    [GeneratedRegex(@"http://127\.0\.0\.1:\d+")]
    private static partial Regex Address();

    [GeneratedRegex("""(?:src|href)="(/[^"]+\.(?:css|js|svg|webmanifest)[^"]*)""")]
    private static partial Regex Part();
}
