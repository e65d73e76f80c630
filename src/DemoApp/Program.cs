using DemoApp.Auth;
using DemoApp.Cli;
using DemoApp.Commands;
using DemoApp.Composition;
using DemoApp.Features.Applications;
using DemoApp.Features.Audience;
using DemoApp.Features.Board;
using DemoApp.Features.Console;
using DemoApp.Features.Drill;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Live;
using DemoApp.Features.Mcp;
using DemoApp.Features.Monitoring.Telemetry;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Api;
using DemoApp.Features.Reports;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Room;
using DemoApp.Features.Shop;
using DemoApp.Features.Stage;
using DemoApp.Features.Strategies;
using DemoApp.Features.TakeHome;
using DemoApp.Features.Talk;
using DemoApp.Features.Workshop;
using DemoApp.Kubernetes;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Draining;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Loopback;
using DemoApp.Redis;

// Code that runs for the first time, such as a report's, holds its thread while it is compiled. With the default of one thread for each
// core, the shop's requests and the replies of the test's proxy would wait for it.
ThreadPool.SetMinThreads(Environment.ProcessorCount + 4, Environment.ProcessorCount);

return await StartupErrors.ReportAsync(() => CommandLine.RunAsync(args, SettingCatalog.All, ServeAsync, AppTestHost.RunAsync));

static Task ServeAsync(StartOptions start)
{
    if (start.TeamsFile is { } teamsFile)
    {
        return BoardHost.RunAsync(start, teamsFile);
    }
    if (start.IsCheck)
    {
        return CheckHost.RunAsync(start, options => Build(options));
    }
    return NewLabLoop.RunAsync(start, ServeOnceAsync);
}

static Task ServeOnceAsync(StartOptions start, NewLabLoop loop)
{
    if (start.Drill is { } drill)
    {
        return DrillHost.RunAsync(start, drill, options => Build(options, loop: loop));
    }

    var app = Build(start, loop: loop);
    DrillHost.AnnounceWhenStarted(app, start);
    StartupSequence.RunWhenStarted(app, start);
    BrokenClusters.PrintWhenStopping(app);
    return app.RunToExitAsync(() => app.RunAsync());
}

internal partial class Program
{
    /// <param name="configure">Replaces services, for tests that host the application in their own process.</param>
    /// <param name="loop">Without one, the request for a new lab only stops the application.</param>
    public static WebApplication Build(StartOptions start, Action<WebApplicationBuilder>? configure = null, NewLabLoop? loop = null)
    {
        LoopbackProxyBypass.Install();
        var builder = WebApplication.CreateBuilder(start.ToHostOptions());
        var target = builder.AddSettings(start);
        builder.Services.AddClock();
        builder.AddEdge();
        builder.Services.AddClusters(builder.Configuration);
        builder.Services.AddTestdb(builder.Configuration);
        builder.Services.AddApplications();
        builder.Services.AddFailures();
        builder.Services.AddAudience(builder.Configuration);
        builder.Services.AddShop(builder.Configuration);
        builder.Services.AddOperations(builder.Configuration);
        builder.Services.AddDrill(builder.Configuration);
        builder.Services.AddTalk<LessonMeter>();
        builder.Services.AddStrategies();
        builder.Services.AddRoom();
        builder.Services.AddStage(builder.Configuration);
        builder.Services.AddWorkshop(builder.Configuration);
        builder.Services.AddLive();
        builder.Services.AddTimeline(builder.Configuration, builder.Environment.ContentRootPath);
        builder.Services.AddAuth(builder.Configuration);
        builder.Services.AddMcpTools();
        builder.Services.AddDrain(builder.Configuration);
        builder.Services.AddHosting();
        builder.AddTelemetry();
        builder.ValidateSettings(willListen: !start.IsCheck, isRoom: start.Room);
        builder.AddLabIfNeeded(target, loop ?? new());
        configure?.Invoke(builder);

        var app = builder.Build();
        app.CompleteNewLab();
        app.UseRequestPipeline();
        app.MapCompressedAssets();
        app.MapShop();
        app.MapLive();
        app.MapApplications();
        app.MapAudience();
        app.MapStage();
        app.MapTakeaways();
        app.MapSignIn();
        app.MapConsole();
        app.MapOperations();
        app.MapTalk();
        app.MapDrill();
        app.MapWorkshop();
        app.MapStrategies();
        app.MapRoom();
        app.MapTimeline();
        app.MapMcpTools();
        app.MapHosting();
        return app;
    }
}
