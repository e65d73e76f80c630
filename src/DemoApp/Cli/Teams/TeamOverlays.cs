namespace DemoApp.Cli.Teams;

/// <summary>Composes the files that Kustomize reads: one overlay for each team, and the one that lists them.</summary>
internal static class TeamOverlays
{
    public const string Kustomization = "kustomization.yaml";

    /// <summary>Begins the first line of the overlays, also those of earlier versions.</summary>
    public const string Signature = "# Written by \"demoapp manifests --teams\"";
    public const string Header = $"{Signature}. If you edit this file, the next run needs --force.";

    public static WorkshopFile ComposeRoot(WorkshopPlan plan) => new(Kustomization, $"""
        {Header}
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        resources:
        {string.Join('\n', plan.Names.Select(name => $"- {name}"))}

        """);

    public static IEnumerable<WorkshopFile> Compose(WorkshopPlan plan, Team team)
    {
        var components = string.Concat(plan.Components.Select(name => $"- ../manifests/components/{name}\n"));
        yield return new($"{team.Name}/{Kustomization}", $"{ComposeLab(plan, team)}{ComposeRoute(plan, team)}components:\n{components}");
        yield return new($"{team.Name}/namespace.yaml", $"""
            apiVersion: v1
            kind: Namespace
            metadata:
              name: {team.Namespace}

            """);
    }

    private static string ComposeLab(WorkshopPlan plan, Team team) => $$"""
        {{Header}}
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        namespace: {{team.Namespace}}
        resources:
        - namespace.yaml
        - ../manifests/overlays/lab
        secretGenerator:
        - name: demoapp-presenter
          envs: [{{TeamSecrets.FileName}}]
          options: {disableNameSuffixHash: true}
        patches:
        - target: {kind: Deployment, name: demoapp}
          patch: |
            - {op: replace, path: /spec/template/spec/containers/0/image, value: "{{plan.Image}}"}
            - op: add
              path: /spec/template/spec/containers/0/env/-
              value: {name: Workshop__Team, value: "{{team.Name}}"}

        """;

    /// <summary>Continues the Deployment's patch.</summary>
    private static string ComposeRoute(WorkshopPlan plan, Team team) => plan.Gateway is not { } gateway ? "" : $$"""
            - op: add
              path: /spec/template/spec/containers/0/env/-
              value: {name: Stage__Address, value: "https://{{gateway.GetHost(team)}}/"}
        - target: {kind: HTTPRoute, name: demoapp}
          patch: |
            - {op: replace, path: /spec/hostnames, value: ["{{gateway.GetHost(team)}}"]}
            - {op: replace, path: /spec/parentRefs, value: [{namespace: "{{gateway.Namespace}}", name: "{{gateway.Name}}"}]}

        """;
}
