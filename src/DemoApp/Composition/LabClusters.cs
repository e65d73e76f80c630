using DemoApp.Auth;
using DemoApp.Features.LabAdmin.Kubectl;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Shop;
using DemoApp.Features.Workshop;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DemoApp.Composition;

/// <summary>Starts the lab unless the user names clusters. The rest of the application knows it only as its target.</summary>
internal static class LabClusters
{
    public static void AddLabIfNeeded(this WebApplicationBuilder builder, Target target, NewLabLoop loop)
    {
        if (!target.IsLab)
        {
            return;
        }
        var count = builder.Services.Count;
        var files = new NewLabFiles(LabFolder.Of(builder.Configuration, builder.Environment.ContentRootPath));
        // The lab derives its downloads' tokens from the passcode. Each instance of the options would generate another one.
        var presenter = loop.Kept?.Presenter ?? builder.Configuration.GetSection("Presenter").Get<PresenterOptions>() ?? new();
        builder.Services.AddSingleton(loop).AddSingleton(files).AddSingleton(presenter).AddSingleton(loop.Kept?.Keys ?? new(presenter));
        var lab = builder.AddLab(presenter.Passcode, withNewClusters: files.IsRequested, loop.Kept?.Lab);
        // Hosted services start in the order of their registration, and the application's need the lab's databases.
        foreach (var service in builder.Services.Skip(count).Where(s => s.ServiceType == typeof(IHostedService)).Reverse().ToList())
        {
            builder.Services.Remove(service);
            builder.Services.Insert(0, service);
        }
        builder.Services.AddSingleton(services => ReadStatus(services.GetRequiredService<LabControl>()));
        builder.AddKubectlProxy();
        builder.Services.AddHostedService<ShopLogFollower>();
        builder.Services.AddSingleton<ITeamLab, TeamWrites>().AddHostedService<ProgressFollower>().AddHostedService<TeamFigures>();
        if (lab.HasOwnApis)
        {
            builder.Services.AddSingleton<KeyRepair>().AddSingleton<IResettableLab, ResettableLab>();
        }
        builder.Configuration["Operations:RemoveNodes"] ??= "true";
        // A silent testdb knows a client only by its first command, and HELLO would let DemoApp's waits count as an application's.
        var (prefix, options) = ("", ",$HELLO=,$CONFIG=");
        if (builder.Configuration["Lab:TestdbPassword"] is { Length: > 0 } password)
        {
            (prefix, options) = ($"redis://:{Uri.EscapeDataString(password)}@", "");
            builder.Services.AddSingleton(new SettingNote(
                $"testdb listens on {builder.Configuration["Lab:TestdbAddress"] ?? "127.0.0.1"} and requires Lab:TestdbPassword. "
                + "Pass it to redis-cli in REDISCLI_AUTH, or add --askpass."));
        }
        var clusters = lab.Clusters.Select((cluster, n) => new ClusterSettings($"{Target.Section}:{n}")
        {
            Name = cluster.Name,
            Context = cluster.Name,
            Kubeconfig = lab.Kubeconfig,
            Database = cluster.Database,
            Testdb = $"{prefix}{cluster.Testdb}{options}",
            ReplicationAddress = cluster.Name,
            Federated = $"{prefix}{cluster.TestdbFederated}{options}",
        });
        var apiPorts = lab.HasOwnApis ? lab.Clusters.Select(cluster => cluster.KubernetesApi.Port) : [];
        builder.Services.Replace(ServiceDescriptor.Singleton(target with { Clusters = [.. clusters], LabApiPorts = [.. apiPorts] }));
    }

    /// <summary>Call it before any store has read its file.</summary>
    public static void CompleteNewLab(this WebApplication app)
    {
        if (app.Services.GetService<NewLabFiles>() is { IsRequested: true } files)
        {
            files.Complete(app.Services.GetRequiredService<ReportOptions>());
        }
    }

    private static LabStatus ReadStatus(LabControl lab) => new(lab.Ready, lab.IsStarting, () => lab.IsDatabaseRecovering);
}
