using System.Diagnostics;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Installation;

/// <summary>The archive of <c>release.sh</c> that <c>DEMOAPP_ARCHIVE</c> names, unpacked outside the checkout.</summary>
public sealed class UnpackedArchive : IAsyncLifetime
{
    private readonly string? archive = Environment.GetEnvironmentVariable("DEMOAPP_ARCHIVE");

    /// <summary>The user's home folder, into which the archive is unpacked.</summary>
    public string Home { get; } = Directory.CreateTempSubdirectory("demoapp-archive-").FullName;

    /// <summary>Skips the test if there is no archive.</summary>
    public string File
    {
        get
        {
            Assert.SkipUnless(OperatingSystem.IsLinux(), "Only the Linux archive is tested.");
            if (string.IsNullOrEmpty(archive))
            {
                MissingTool.Skip("DEMOAPP_ARCHIVE is not set. ./test.sh EndToEnd/Installation builds an archive and sets it");
            }
            return archive!;
        }
    }

    public string Folder => Path.Combine(Home, Path.GetFileName(File).Replace(".tar.gz", "", StringComparison.Ordinal));

    /// <summary>Arguments for env that start the program with an empty environment, and a PATH on which there is no program.</summary>
    private string[] Command => ["--ignore-environment", "--default-signal=INT", $"--chdir={Home}", $"HOME={Home}", $"PATH={Home}"];

    public async ValueTask InitializeAsync()
    {
        if (!string.IsNullOrEmpty(archive))
        {
            (await Tool.RunAsync("tar", ["--extract", "--file", archive, "--directory", Home])).Succeeded();
        }
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(Home, recursive: true);
        return ValueTask.CompletedTask;
    }

    internal Process Start(params string[] arguments) => Tool.Start("env", [.. Command, Path.Combine(Folder, "demoapp"), .. arguments]);

    /// <param name="variables">Environment variables, as NAME=value.</param>
    internal Task<ToolAnswer> RunAsync(string[] arguments, params string[] variables) =>
        Tool.RunAsync("env", [.. Command, .. variables, Path.Combine(Folder, "demoapp"), .. arguments], TimeSpan.FromMinutes(3));
}
