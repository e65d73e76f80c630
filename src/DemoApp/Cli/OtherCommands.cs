using DemoApp.Platform;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Options;

namespace DemoApp.Cli;

/// <summary>The commands that start nothing.</summary>
internal static class OtherCommands
{
    /// <summary>Where docs and README find the manifests.</summary>
    private const string UsualFolder = "./k8s";

    /// <returns>What to print; null where the demo is to be started.</returns>
    /// <exception cref="OptionsValidationException">It cannot be done; nothing was changed.</exception>
    public static string? Answer(Arguments line, AppFolders folders) => line.Command switch
    {
        Arguments.Help => Help.Text(folders),
        Arguments.Version => $"DemoApp {VersionInfo.Own.Version}",
        Arguments.Manifests => Manifests(line),
        _ => null,
    };

    private static string Manifests(Arguments line)
    {
        if (line.Operands.Length > 1 || line.Settings.Length > 0)
        {
            throw Mistake($"{Arguments.Manifests} takes one folder and --force. Write: demoapp {Arguments.Manifests} [DIR] [--force]");
        }
        var folder = Path.GetFullPath(line.Operands is [var named] ? named : UsualFolder);
        try
        {
            var changed = ManifestFiles.Write(folder, line.Force);
            return changed.Count == 0
                ? $"The manifests are in {folder}"
                : throw Mistake(
                    [.. changed.Select(file => $"{file} differs from this version's."), "Nothing was written. Choose another folder, or replace these files by --force."]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw Mistake($"{folder} cannot be written: {e.Message}");
        }
    }

    private static OptionsValidationException Mistake(params string[] sentences) => new(Arguments.Manifests, typeof(Arguments), sentences);
}
