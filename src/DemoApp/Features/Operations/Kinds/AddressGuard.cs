using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>
/// Describes the problems between DemoApp and a database, which no operation fixes. A method returns null if it finds none.
/// </summary>
internal static class AddressGuard
{
    public static string? BrokenTunnel(ClusterSnapshot cluster, ObservedState world)
    {
        if (world.Health(cluster.Name)?.TunnelError is not { } error)
        {
            return null;
        }
        return $"The port-forward to {Wording.Database(cluster)} is broken ({error}), so the database's state is unknown. It needs the API "
            + $"server, and get and create on pods/portforward. To connect directly, set {world.Route(cluster.Name).Section}:Testdb.";
    }

    public static OperationRefusal? TunnelRefusal(ClusterSnapshot cluster, ObservedState world) =>
        BrokenTunnel(cluster, world) is { } problem ? OperationRefusal.Conflict("Port-forward broken", problem) : null;

    /// <summary>
    /// This is only a suspicion, because DemoApp may have started after a break. An outage that it has seen rules it out, and so
    /// does the lab, whose addresses nobody has typed.
    /// </summary>
    public static string? NeverAnswered(ClusterSnapshot cluster, ObservedState world)
    {
        var isBroken = cluster.Rec is not null && world.Diagnose(cluster.Name).HasLostNodes;
        if (world.IsLab || isBroken
            || world.Health(cluster.Name) is not { NeverAnswered: true, IsDown: true, TunnelError: null } health)
        {
            return null;
        }

        var route = world.Route(cluster.Name);
        var check = SuspectedRecovery(cluster, world) is { } repair ? $"{repair} Otherwise check" : "Check";
        if (!route.UsesPortForward)
        {
            return $"{route.Address}, the address of the database in {cluster.Name}, has never answered ({health.Detail}). "
                + $"{check} {route.Settings.TestdbSetting}.";
        }
        if (cluster.Endpoints.IsEmpty)
        {
            return $"{Wording.Database(cluster)} has never answered, because no ready pod is behind a Service named {cluster.Service}. "
                + $"{check} {route.Section}:Database and {route.Section}:Service against {cluster.Line("get", "services")}.";
        }
        return null;
    }

    /// <summary>
    /// Suggests a repair if the database looks as if it waits for one: it has no endpoint, or is silent. Such a database does not
    /// refuse connections while it has an endpoint.
    /// </summary>
    public static string? SuspectedRecovery(ClusterSnapshot cluster, ObservedState world)
    {
        var diagnosis = world.Diagnose(cluster.Name);
        var refusesDespiteEndpoint = !cluster.Endpoints.IsEmpty && !diagnosis.TimesOut;
        if (diagnosis.Repair == RepairNeed.None || refusesDespiteEndpoint)
        {
            return null;
        }
        return $"If a cluster recovery has left it down, repair it ({DatabaseRecovery.Line(cluster, DataSource.Of(cluster, world))}).";
    }

    public static string? SharedDatabase(ObservedState world)
    {
        if (world.Routes.LastOrDefault(route => !route.SameServerAs.IsEmpty) is not { } route)
        {
            return null;
        }
        return $"{Wording.List([.. route.SameServerAs, route.Site])} reach the same database, so they go down together. "
            + $"Set {route.Section}:{(route.UsesPortForward ? "Context" : "Testdb")} to that of the other cluster.";
    }

    public static string CredentialsAdvice(ClusterSnapshot cluster, ObservedState world)
    {
        var settings = world.Route(cluster.Name).Settings;
        var advice = $"The password and TLS are set by {settings.TestdbSetting}, {settings.Section}:TestdbPasswordFile "
            + $"and {settings.Section}:TestdbCaFile.";
        return settings is { UsesPortForward: true, Testdb: null }
            ? $"{advice} An address turns the port-forward off, so set both, as in --{settings.Section}:PortForward=true "
                + $"--{settings.TestdbSetting}={settings.ServiceHost},ssl=true,sslHost=NAME."
            : advice;
    }
}
