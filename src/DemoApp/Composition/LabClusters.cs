using DemoApp.Lab.Hosting;
using DemoApp.Platform.Settings;

namespace DemoApp.Composition;

/// <summary>Starts the lab unless the user names clusters. The rest of the application knows it only as section <c>Clusters</c>.</summary>
internal static class LabClusters
{
    /// <summary>Whether the configuration names clusters of its own; then no lab starts.</summary>
    public static bool NamesClusters(this IConfiguration configuration) => configuration.GetSection("Clusters").GetChildren().Any();

    /// <summary>Returns <c>lab</c> or <c>real</c>. Call it before <see cref="AddLabIfNeeded"/>, which fills section <c>Clusters</c>.</summary>
    public static string GetMode(this IConfiguration configuration) => configuration.NamesClusters() ? "real" : "lab";

    public static void AddLabIfNeeded(this WebApplicationBuilder builder)
    {
        if (builder.Configuration.NamesClusters())
        {
            return;
        }
        var count = builder.Services.Count;
        var lab = builder.AddLab();
        // Hosted services start in the order of their registration, and the application's need the lab's databases.
        foreach (var service in builder.Services.Skip(count).Where(s => s.ServiceType == typeof(IHostedService)).Reverse().ToList())
        {
            builder.Services.Remove(service);
            builder.Services.Insert(0, service);
        }
        builder.Services.AddHostedService<ShopLogFollower>();
        builder.Configuration["Operations:RemoveNodes"] ??= "true";
        var prefix = "";
        if (builder.Configuration["Lab:TestdbPassword"] is { Length: > 0 } password)
        {
            prefix = $"redis://:{Uri.EscapeDataString(password)}@";
            builder.Services.AddSingleton(new SettingNote(
                $"testdb listens on {builder.Configuration["Lab:TestdbAddress"] ?? "127.0.0.1"} and requires Lab:TestdbPassword. "
                + "Pass it to redis-cli in REDISCLI_AUTH, or add --askpass."));
        }
        builder.Configuration.AddInMemoryCollection(lab.Clusters.SelectMany((cluster, n) => new Dictionary<string, string?>
        {
            [$"Clusters:{n}:Name"] = cluster.Name,
            [$"Clusters:{n}:Context"] = cluster.Name,
            [$"Clusters:{n}:Kubeconfig"] = lab.Kubeconfig,
            [$"Clusters:{n}:Database"] = cluster.Database,
            [$"Clusters:{n}:Testdb"] = $"{prefix}{cluster.Testdb}",
            [$"Clusters:{n}:ReplicationAddress"] = cluster.Name,
            [$"Clusters:{n}:Federated"] = $"{prefix}{cluster.TestdbFederated}",
        }));
    }
}
