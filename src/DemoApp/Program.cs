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
using DemoApp.Platform.Files;
using DemoApp.Platform.Loopback;
using DemoApp.Redis;

// Code that runs for the first time, such as a report's, holds its thread while it is compiled. With the default of one thread for each
// core, the shop's requests and the replies of the test's proxy would wait for it.
ThreadPool.SetMinThreads(Environment.ProcessorCount + 4, Environment.ProcessorCount);

var commandLine = new CommandLine(AppFolders.Find(AppContext.BaseDirectory), SettingCatalog.All)
{
    Demo = start => DemoHost.RunAsync(start, BuildInLoop),
    Test = AppTestHost.RunAsync,
    Check = start => CheckHost.RunAsync(start, options => Build(options)),
    Drill = (start, drill) => DrillHost.RunAsync(start, drill, BuildInLoop),
    Board = BoardHost.RunAsync,
};
return await StartupErrors.ReportAsync(() => commandLine.RunAsync(args, Console.Out, Console.Error));

static WebApplication BuildInLoop(StartOptions start, NewLabLoop loop) => Build(start, loop: loop);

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
        builder.ValidateSettings(start.WillListen, start.Room);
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
