using System.CommandLine;
using DemoApp.Platform;
using DemoApp.Platform.Files;

namespace DemoApp.Cli;

/// <summary><c>demoapp version</c> is the same as <c>demoapp --version</c>, so it also tolerates the flags of a start.</summary>
internal sealed class VersionCommand : CliCommand
{
    public VersionCommand(AppFolders folders)
        : base("version", "--version", "prints the version")
    {
        TreatUnmatchedTokensAsErrors = false;
        new StartFlags(folders).AddTo(this);
        SetAction(Print);
    }

    public static int Print(ParseResult result) => result.Print($"{VersionInfo.Own}");
}
