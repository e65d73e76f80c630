namespace DemoApp.Cli.Teams;

/// <summary>What <c>demoapp manifests --teams</c> was asked for.</summary>
/// <param name="Gateway">Null if the teams use a port-forward.</param>
/// <param name="Components">The folders of k8s/components that each team's overlay lists, in order.</param>
internal sealed record WorkshopPlan(int Teams, string Image, TeamGateway? Gateway, IReadOnlyList<string> Components)
{
    public IEnumerable<string> Names => Enumerable.Range(1, Teams).Select(GetName);

    public static string GetName(int number) => $"team-{number}";
}

/// <summary>The Gateway that serves each team below <paramref name="Domain"/>.</summary>
internal sealed record TeamGateway(string Namespace, string Name, string Domain)
{
    public string GetHost(Team team) => $"{team.Name}.{Domain}";
}

/// <param name="Name">It also names the team's folder.</param>
internal sealed record Team(string Name, string Passcode)
{
    /// <summary>A cluster may well have a namespace team-1 already, which the workshop would restrict and later delete.</summary>
    public string Namespace => GetNamespace(Name);

    public static string GetNamespace(string name) => $"demoapp-{name}";
}
