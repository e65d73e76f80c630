using System.CommandLine;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary><c>demoapp manifests [DIR] [--force]</c> writes the Kubernetes manifests to a folder.</summary>
internal sealed class ManifestsCommand : Command
{
    public const string CommandName = "manifests";

    /// <param name="force">Belongs to the root command, because it may also come before the command's name.</param>
    /// <param name="hasSettings">Whether the command line has settings, which this command does not take.</param>
    public ManifestsCommand(Option<bool> force, Func<bool> hasSettings)
        : base(CommandName)
    {
        var folders = new Argument<string[]>("DIR");
        Arguments.Add(folders);
        SetAction(result =>
        {
            var named = result.GetValue(folders) ?? [];
            if (named.Length > 1 || hasSettings())
            {
                return result.Fail($"{CommandName} takes one folder and --force. Write: demoapp {CommandName} [DIR] [--force]");
            }
            return Write(result, named.FirstOrDefault() ?? "k8s", result.GetValue(force));
        });
    }

    private static int Write(ParseResult result, string folder, bool force)
    {
        try
        {
            folder = Path.GetFullPath(AppFolders.ExpandHome(folder));
            var changed = ManifestFiles.Write(folder, force);
            if (changed.Count == 0)
            {
                return result.Print($"The manifests are in {folder}");
            }
            return result.Fail(
            [
                .. changed.Select(file => $"{file} differs from this version's."),
                "Nothing was written. Choose another folder, or overwrite these files with --force.",
            ]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return result.Fail($"{folder} cannot be written: {e.Message}");
        }
    }
}
