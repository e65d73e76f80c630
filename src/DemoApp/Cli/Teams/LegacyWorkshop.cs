using System.Text.RegularExpressions;

namespace DemoApp.Cli.Teams;

/// <summary>Finds the unedited files in a folder of version 0.12.0, which recorded no checksums.</summary>
internal static partial class LegacyWorkshop
{
    private const string Header = "# Written by \"demoapp manifests --teams\", and overwritten by its next run.";

    /// <summary>The checksum of the fingerprints of all files in manifests/.</summary>
    private const string ManifestsChecksum = "81db5f7200e0c0185452c72bbeafbd34a75b8d8d8f3ce16a5a1e7c244081cc9f";

    /// <summary>The checksums of a sheet's distinct lines without the teams' values: with a Gateway, and without one.</summary>
    private static readonly string[] SheetChecksums =
    [
        "aa3bb8f2d5069887db7dfcf5756afd62309e1b8d291b8fcfd1aeab723aee4930",
        "2ac1646aaa9b10894941c27bf47a1444e32cb56bf06ea5bd55c041c4170ab065",
    ];

    /// <returns>The <see cref="WorkshopFile.Fingerprint"/> of each file as that version wrote it.</returns>
    public static IEnumerable<string> FindFingerprints(string folder) =>
        ComposeOverlays(folder).Concat(FindManifests(folder)).Concat(FindSheet(folder)).Select(file => file.Fingerprint);

    /// <summary>Composes the overlays again, with the flags that the first team's overlay shows.</summary>
    private static IEnumerable<WorkshopFile> ComposeOverlays(string folder)
    {
        var names = Enumerable.Range(1, int.MaxValue).Select(WorkshopPlan.GetName)
            .TakeWhile(name => Directory.Exists(Path.Combine(folder, name))).ToList();
        var flags = FlagsPattern().Match(WorkshopFile.Read(folder, "team-1/kustomization.yaml")?.Text ?? "").Groups;
        var root = $"{Header}\napiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n";

        yield return new(".gitignore", $"{Header}\npresenter.env*\nsheet.md*\n");

        // The list may be longer than the folders, because the last teams may have been deleted.
        if (WorkshopFile.Read(folder, "kustomization.yaml") is { } found && found.Text == root + ListTeams(found.Text.Count('\n') - 4))
        {
            yield return found;
        }
        foreach (var name in names)
        {
            yield return new($"{name}/kustomization.yaml", ComposeOverlay(name, flags) + "\n");
        }
    }

    private static string ListTeams(int count) => string.Concat(Enumerable.Range(1, Math.Max(count, 0)).Select(n => $"- team-{n}\n"));

    private static string ComposeOverlay(string team, GroupCollection flags)
    {
        var overlay = $$"""
            {{Header}}
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            namespace: demoapp-{{team}}
            resources:
            - namespace.yaml
            - ../manifests/overlays/lab
            secretGenerator:
            - name: demoapp-presenter
              envs: [presenter.env]
              options: {disableNameSuffixHash: true}
            patches:
            - target: {kind: Deployment, name: demoapp}
              patch: |
                - {op: replace, path: /spec/template/spec/containers/0/image, value: "{{flags["image"]}}"}
            """;
        if (!flags["domain"].Success)
        {
            return $"{overlay}\ncomponents:\n- ../manifests/components/team";
        }
        return $$"""
            {{overlay}}
                - op: add
                  path: /spec/template/spec/containers/0/env/-
                  value: {name: Stage__Address, value: "https://{{team}}.{{flags["domain"]}}/"}
            - target: {kind: HTTPRoute, name: demoapp}
              patch: |
                - {op: replace, path: /spec/hostnames, value: ["{{team}}.{{flags["domain"]}}"]}
                - {op: replace, path: /spec/parentRefs, value: [{namespace: "{{flags["space"]}}", name: "{{flags["gateway"]}}"}]}
            components:
            - ../manifests/components/team
            - ../manifests/components/gateway
            """;
    }

    private static List<WorkshopFile> FindManifests(string folder)
    {
        var manifests = Path.Combine(folder, "manifests");
        var paths = Directory.Exists(manifests) ? Directory.GetFiles(manifests, "*", SearchOption.AllDirectories) : [];
        var files = paths.Select(path => Path.GetRelativePath(folder, path).Replace('\\', '/')).Order(StringComparer.Ordinal)
            .Select(name => WorkshopFile.Read(folder, name)).OfType<WorkshopFile>().ToList();
        return WorkshopFile.Hash(string.Join('\n', files.Select(file => file.Fingerprint))) == ManifestsChecksum ? files : [];
    }

    private static List<WorkshopFile> FindSheet(string folder)
    {
        if (WorkshopFile.Read(folder, "sheet.md") is not { } sheet)
        {
            return [];
        }

        var lines = SheetValues().Replace(sheet.Text, "").Split('\n').Distinct();
        return SheetChecksums.Contains(WorkshopFile.Hash(string.Join('\n', lines))) ? [sheet] : [];
    }

    [GeneratedRegex("""
        (?sx) image,\ value:\ "(?<image>[^"]*)"
        (.*\["team-1\.(?<domain>[^"]*)" .* namespace:\ "(?<space>[^"]*)",\ name:\ "(?<gateway>[^"]*)")?
        """)]
    private static partial Regex FlagsPattern();

    [GeneratedRegex(@"(?<=Passcode  ).*|https://[a-z0-9.-]+|team-\d+")]
    private static partial Regex SheetValues();
}
