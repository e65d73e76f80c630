namespace DemoApp.Cli.Teams;

/// <summary>How a team gets into its lab. The sheet and the cards both say this.</summary>
/// <param name="PortForward">The command that opens the address. Null if a Gateway serves it.</param>
internal sealed record TeamAccess(string Address, string? PortForward)
{
    public const string PortForwardStep = "Run this with your account in the hosting cluster, and leave that terminal open:";

    /// <summary>The pages' port, and the default ports of the lab's two API servers.</summary>
    private const string Ports = "8080 7443 7444";

    /// <summary>They are Markdown. As in the handout, the name of a control is in italics.</summary>
    public static IReadOnlyList<string> Steps { get; } =
    [
        "Open the address, and sign in with the passcode.",
        "Under *Connect kubectl*, press *Download the kubeconfig*.",
        "Paste the `KUBECONFIG` line into a new terminal, and follow the guide on the page.",
    ];

    public static TeamAccess Create(TeamGateway? gateway, Team team) => gateway is null
        ? new("http://localhost:8080/admin", $"kubectl -n {team.Namespace} port-forward deployment/demoapp {Ports}")
        : new($"https://{gateway.GetHost(team)}/admin", PortForward: null);
}
