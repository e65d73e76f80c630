using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Reports.Api;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Features.Reports.Storage;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Reports;

/// <summary>What happened when, and the report of it.</summary>
internal static class TimelineServices
{
    public static IServiceCollection AddTimeline(this IServiceCollection services, IConfiguration configuration, string root)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddTarget(configuration);
        services.AddOptions<ReportOptions>()
            .BindAndValidate(configuration.GetSection("Report"))
            .Configure<Target>((options, target) =>
            {
                var fallback = target.IsLab ? Path.Combine(LabFolder.Of(configuration, root), "reports") : "reports";
                options.Directory = Path.GetFullPath(options.Directory is "" ? fallback : options.Directory, root);
                options.Mode = target.Mode;
            })
            .ValidateOnStart();
        services.AddSingleton<EventLog>();
        services.AddSingleton<SecondLog>();
        services.AddSingleton<BuiltInVisitor>();
        services.AddSingleton<SecondCloser>();
        services.AddSingleton<RequestTallies>();
        services.AddSingleton<RunBook>();
        services.AddSingleton<ReportBuilder>();
        services.AddSingleton<TimelineAnswers>();
        services.AddSingleton(CreateStore);
        services.AddSingleton<ReportShelf>();
        services.AddSingleton<ReplicaRegistry>();
        services.AddSingleton<ReportWriter>();
        services.AddSingleton<IOperationController, ReportLinkController>();
        services.AddSingleton<FindingRounds>();
        services.AddSingleton<FindingService>();
        services.AddHostedService(s => s.GetRequiredService<ReportWriter>());
        services.AddHostedService<RunResumer>();
        services.AddHostedService<TimelineRecorder>();
        return services;
    }

    /// <summary>Must be outside of the border where errors become answers.</summary>
    public static IApplicationBuilder UseTimeline(this IApplicationBuilder app) => app.UseMiddleware<RequestWatch>();

    public static void MapTimeline(this IEndpointRouteBuilder app)
    {
        app.MapTimelineAnswers();
        app.MapFindings();
        app.MapReports();
    }

    private static ReportStore CreateStore(IServiceProvider services)
    {
        var options = services.GetRequiredService<ReportOptions>();
        IReportStorage? storage = options.Keep switch
        {
            KeepReports.Disk => new ReportFiles(options.Directory),
            KeepReports.ConfigMap => new ReportConfigMaps(services.GetRequiredService<ClusterApis>().Home.Maps),
            _ => null,
        };
        return new(storage, options.Most, services.GetRequiredService<TimeProvider>(), services.GetRequiredService<ILogger<ReportStore>>());
    }
}
