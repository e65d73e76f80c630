using System.Diagnostics;
using DemoApp.Tester.Addresses;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>A command's working folder and variables. The test's Redis is at the ports 7001 and 7002, and nothing is started.</summary>
public abstract class CommandFolder : IDisposable
{
    private protected string Folder { get; } = Directory.CreateTempSubdirectory("demoapp settings ").FullName;

    private protected Dictionary<string, string> Inherited { get; } = [];

    private protected AppTestOptions Options { get; set; } = new([]);

    public void Dispose()
    {
        Directory.Delete(Folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected CommandEnvironment Create(string command = "app")
    {
        var words = ShellWords.Split(command);
        var start = new ProcessStartInfo(words[0], words[1..]) { WorkingDirectory = Folder };
        start.Environment.Clear();
        foreach (var (name, value) in Inherited)
        {
            start.Environment[name] = value;
        }
        return new(start, new(Options, "127.0.0.1", [7001, 7002]));
    }

    private protected string[] Describe(string command = "app") => [.. Create(command).Describe().Select(WithoutFolder)];

    private protected string Refuse(string command = "app") =>
        WithoutFolder(Assert.Throws<AppTestException>(() => Create(command)).Message);

    /// <returns>The file's full path.</returns>
    private protected string Write(string file, string text)
    {
        var path = Path.GetFullPath(file, Folder);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }

    private string WithoutFolder(string text) =>
        text.Replace(SettingsFile.GetName(Folder) + Path.DirectorySeparatorChar, "", StringComparison.Ordinal).Replace('\\', '/');
}
