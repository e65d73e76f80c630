using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Lab.Hosting;

/// <summary>The lab's one door.</summary>
public static class LabHostBuilderExtensions
{
    /// <summary>
    /// Adds the lab to the host: checks section <c>Lab</c>, the data directory and the ports at once, writes the kubeconfig, and
    /// starts the databases in the background. The control planes follow once the host has started.
    /// </summary>
    /// <param name="prepare">
    /// What the program changes for the whole process before any object is read, such as <see cref="Controllers.Json.CarriedJson.Use"/>.
    /// </param>
    /// <exception cref="LabConfigurationException">The lab cannot start as configured; the message names the setting.</exception>
    public static LabAddresses AddLab(this IHostApplicationBuilder builder, Action? prepare = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        // A relative folder lies beside appsettings.json, wherever the program was started from.
        var options = LabOptionsReader.Read(builder.Configuration, builder.Environment.ContentRootPath);
        var plan = LabPlan.Make(options, TimeProvider.System.GetUtcNow());
        var clusters = new LabClusters(plan, TimeProvider.System, prepare);
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<LabService>(services, plan, clusters));
        builder.Services.AddHostedService(services => services.GetRequiredService<LabService>());
        return plan.Addresses with { OwnApisStarting = plan.IsGuest ? null : clusters.Starting };
    }
}
