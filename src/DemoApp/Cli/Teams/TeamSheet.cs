namespace DemoApp.Cli.Teams;

/// <summary>The sheet that an instructor cuts into one slip for each team. It is Markdown that also reads well as plain text.</summary>
internal static class TeamSheet
{
    /// <summary>The pages' port, and the default ports of the lab's two API servers.</summary>
    private const string Ports = "8080 7443 7444";

    private const string Introduction = """
        # Teams

        Give each team only its own section. Whoever has a passcode controls that team's lab.
        """;

    private const string Access = """
        There is no Gateway, so each participant needs an account in the hosting cluster that may get the Deployment demoapp, get and
        list pods, and get and create pods/portforward in the team's namespace. The Role demoapp-port-forward allows just that:

            kubectl -n demoapp-team-1 create rolebinding USER --role demoapp-port-forward --user USER
        """;

    public static string Compose(TeamGateway? gateway, IEnumerable<Team> teams)
    {
        string[] head = gateway is null ? [Introduction, Access] : [Introduction];
        return string.Join("\n\n", head.Concat(teams.Select(team => ComposeSection(gateway, team))));
    }

    private static string ComposeSection(TeamGateway? gateway, Team team)
    {
        var access = gateway is not null ? $"    Address   https://{gateway.GetHost(team)}/admin" : $"""
            Run this with your account in the hosting cluster, and leave that terminal open:

                kubectl -n {team.Namespace} port-forward deployment/demoapp {Ports}

                Address   http://localhost:8080/admin
            """;
        return $"""
            ## {team.Name}

            {access}
                Passcode  {team.Passcode}

            Sign in at that address. Open "Point kubectl at the lab", download the kubeconfig, and paste its KUBECONFIG line into a new
            terminal. Then "kubectl get pods" shows your cluster.
            """;
    }
}
