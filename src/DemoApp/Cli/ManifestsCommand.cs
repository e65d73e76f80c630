using System.CommandLine;
using DemoApp.Cli.Teams;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;

namespace DemoApp.Cli;

/// <summary><c>demoapp manifests</c> writes the Kubernetes manifests to a folder, and with <c>--teams</c> a lab for each team.</summary>
internal sealed class ManifestsCommand : CliCommand
{
    private const string OnlyOneFolder = "manifests takes one folder and no settings. See demoapp help manifests.";

    private readonly Argument<string[]> folders = new("DIR") { Description = "the folder to write to (default: k8s)" };
    private readonly Option<bool> overwrite =
        new("--force") { Description = "overwrites files that you have changed", Arity = ArgumentArity.Zero };
    private readonly TeamFlags teams = new();

    public ManifestsCommand()
        : base("manifests", "manifests [DIR]", "writes the Kubernetes manifests to a folder")
    {
        Add(folders);
        Array.ForEach([overwrite, .. teams.Options], Add);
        SetAction(Run);
    }

    public override string HelpText => $"""
        Usage: demoapp manifests [DIR] [--force]
               demoapp manifests [DIR] --teams N --image IMAGE [--gateway G --domain D]

        Writes DemoApp's Kubernetes manifests to a folder: overlays that deploy DemoApp,
        and network faults to try with kubectl apply. It changes no cluster.

        {Help.List(folders, overwrite)}

        For a workshop, it writes a lab and a passcode for each team, and cards to
        print. DIR is then "workshop" by default. Teams keep their passcodes.

        {Help.List(teams.Options)}

        Examples
          demoapp manifests deploy
          demoapp manifests --teams 10 --image registry.example/demoapp:v1
        """;

    public override string DescribeUnsupported(string option) => OnlyOneFolder;

    private int Run(ParseResult result)
    {
        var named = result.GetValue(folders) ?? [];
        if (named.Length > 1)
        {
            return result.Fail(OnlyOneFolder);
        }

        List<string> errors = [];
        var plan = teams.Read(result, errors);
        var folder = named.FirstOrDefault() ?? (plan is null ? "k8s" : "workshop");
        return errors.Count > 0 ? result.Fail(errors) : Write(result, folder, plan, result.GetValue(overwrite));
    }

    private static int Write(ParseResult result, string folder, WorkshopPlan? plan, bool force)
    {
        try
        {
            folder = Path.GetFullPath(AppFolders.ExpandHome(folder));
            return plan is null ? WriteManifests(result, folder, force) : WriteWorkshop(result, folder, plan, force);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return result.Fail($"{folder} cannot be written: {e.Message}");
        }
    }

    private static int WriteManifests(ParseResult result, string folder, bool force)
    {
        var changed = ManifestFiles.Write(folder, force);
        if (changed.Count > 0)
        {
            return RefuseChanged(result, changed.Select(file => $"{file} differs from this version's."));
        }
        return result.Print($"The manifests are in {folder}");
    }

    private static int WriteWorkshop(ParseResult result, string folder, WorkshopPlan plan, bool force)
    {
        var workshop = new WorkshopFolder(folder);
        if (workshop.FindObstacle(plan) is { } obstacle)
        {
            return result.Fail(obstacle, "Nothing was written.");
        }
        if (workshop.Write(plan, force) is [_, ..] edited)
        {
            return RefuseChanged(result, edited.Select(file => $"{file} differs from what this command wrote."));
        }

        return result.Print($"""
            The teams' labs are in {folder}

              Start     {ShellCommand.Of("kubectl", "apply", "-k", folder)}
              Wait      kubectl wait deployment -A -l app.kubernetes.io/name=demoapp --for=condition=Available --timeout=5m
              Print     {workshop.Cards}
              Or send   {workshop.Sheet}
              Remove    {ShellCommand.Of("kubectl", "delete", "-k", folder, "--ignore-not-found")}
            """);
    }

    private static int RefuseChanged(ParseResult result, IEnumerable<string> differences) =>
        result.Fail([.. differences, "Nothing was written. Choose another folder, or overwrite these files with --force."]);
}
