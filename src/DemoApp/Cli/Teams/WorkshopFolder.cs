using System.Security.Cryptography;
using System.Text;
using DemoApp.Platform.Files;

namespace DemoApp.Cli.Teams;

/// <summary>The folder for <c>kubectl apply -k</c>: an overlay and a passcode for each team, the shared manifests, and the sheet.</summary>
internal sealed class WorkshopFolder(string path)
{
    private const string Kustomization = "kustomization.yaml";
    private const string SecretFile = "presenter.env";
    private const string SheetFile = "sheet.md";
    private const string PasscodeKey = "passcode=";
    private const string Header = "# Written by \"demoapp manifests --teams\", and overwritten by its next run.";

    /// <summary>A passcode is typed from paper, so it has no characters that look alike.</summary>
    private const string Letters = "abcdefghjkmnpqrstuvwxyz23456789";

    public string Manifests => Path.Combine(path, "manifests");

    public string Sheet => Path.Combine(path, SheetFile);

    /// <summary>Returns why writing the plan here would lose something, or null.</summary>
    public string? FindObstacle(WorkshopPlan plan)
    {
        if (!Directory.Exists(path) || !Directory.EnumerateFileSystemEntries(path).Any())
        {
            return null;
        }

        var root = Path.Combine(path, Kustomization);
        if (!File.Exists(root) || File.ReadLines(root).FirstOrDefault() != Header)
        {
            return $"{path} has other files. Name a new or empty folder.";
        }
        var surplus = GetName(plan.Teams + 1);
        if (Directory.Exists(Path.Combine(path, surplus)))
        {
            // kubectl apply removes nothing, and kubectl delete would no longer know that team.
            return $"{path} already has {surplus}. For fewer teams, first delete the namespaces and the folders of the last ones.";
        }
        var damaged = GetNames(plan).Select(GetSecretPath).FirstOrDefault(file => File.Exists(file) && ReadPasscode(file) is null);
        return damaged is null ? null : $"{damaged} has no passcode. Delete that file to get a new one.";
    }

    /// <summary>Writes everything but the shared manifests. A team that exists keeps its passcode.</summary>
    public void Write(WorkshopPlan plan)
    {
        // These two come first, so that an interrupted run can be repeated, and leaves no secret for git to find.
        WriteText(Path.Combine(path, Kustomization), $"""
            {Header}
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            resources:
            {string.Join('\n', GetNames(plan).Select(name => $"- {name}"))}
            """);
        WriteText(Path.Combine(path, ".gitignore"), $"{Header}\n{SecretFile}*\n{SheetFile}*");

        var teams = GetNames(plan).Select(LoadOrCreateTeam).ToList();
        foreach (var team in teams)
        {
            WriteText(Path.Combine(path, team.Name, Kustomization), ComposeOverlay(plan, team));
            WriteText(Path.Combine(path, team.Name, "namespace.yaml"), $"""
                apiVersion: v1
                kind: Namespace
                metadata:
                  name: {team.Namespace}
                """);
        }
        WriteText(Sheet, TeamSheet.Compose(plan.Gateway, teams), isSecret: true);
    }

    private static string GetName(int number) => $"team-{number}";

    private static IEnumerable<string> GetNames(WorkshopPlan plan) => Enumerable.Range(1, plan.Teams).Select(GetName);

    private static string? ReadPasscode(string file) => File.ReadLines(file)
        .Where(line => line.StartsWith(PasscodeKey, StringComparison.Ordinal))
        .Select(line => line[PasscodeKey.Length..].Trim())
        .FirstOrDefault(passcode => passcode != "");

    private static string ComposeOverlay(WorkshopPlan plan, Team team)
    {
        var overlay = $$"""
            {{Header}}
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            namespace: {{team.Namespace}}
            resources:
            - namespace.yaml
            - ../manifests/overlays/lab
            secretGenerator:
            - name: demoapp-presenter
              envs: [{{SecretFile}}]
              options: {disableNameSuffixHash: true}
            patches:
            - target: {kind: Deployment, name: demoapp}
              patch: |
                - {op: replace, path: /spec/template/spec/containers/0/image, value: "{{plan.Image}}"}
            """;
        if (plan.Gateway is not { } gateway)
        {
            return $"{overlay}\ncomponents:\n- ../manifests/components/team";
        }
        return $$"""
            {{overlay}}
                - op: add
                  path: /spec/template/spec/containers/0/env/-
                  value: {name: Stage__Address, value: "https://{{gateway.GetHost(team)}}/"}
            - target: {kind: HTTPRoute, name: demoapp}
              patch: |
                - {op: replace, path: /spec/hostnames, value: ["{{gateway.GetHost(team)}}"]}
                - {op: replace, path: /spec/parentRefs, value: [{namespace: "{{gateway.Namespace}}", name: "{{gateway.Name}}"}]}
            components:
            - ../manifests/components/team
            - ../manifests/components/gateway
            """;
    }

    private static void WriteText(string file, string text, bool isSecret = false) =>
        AtomicFile.Write(file, stream => stream.Write(Encoding.UTF8.GetBytes($"{text.ReplaceLineEndings("\n")}\n")), isSecret);

    private string GetSecretPath(string team) => Path.Combine(path, team, SecretFile);

    private Team LoadOrCreateTeam(string name)
    {
        var file = GetSecretPath(name);
        if (!File.Exists(file))
        {
            var passcode = string.Join('-', RandomNumberGenerator.GetString(Letters, 16).Chunk(4).Select(group => new string(group)));
            WriteText(file, $"{PasscodeKey}{passcode}\ncookie-key={RandomNumberGenerator.GetHexString(64)}", isSecret: true);
        }
        return new(name, ReadPasscode(file)!);
    }
}
