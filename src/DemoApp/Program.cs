using DemoApp.Auth;
using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Composition.Telemetry;
using DemoApp.Features.Audience;
using DemoApp.Features.Console;
using DemoApp.Features.Live;
using DemoApp.Features.Mcp;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports;
using DemoApp.Features.Shop;
using DemoApp.Features.Stage;
using DemoApp.Features.Strategies;
using DemoApp.Kubernetes;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Redis;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.Options;

try
{
    var folders = AppFolders.Find(AppContext.BaseDirectory);
    var typed = Arguments.Read(args);
    if (OtherCommands.Answer(typed, folders) is { } answer)
    {
        Console.WriteLine(answer);
        return 0;
    }
    foreach (var ignored in typed.Ignored)
    {
        await Console.Error.WriteLineAsync($"Ignored: {ignored}");
    }
    var builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions
    {
        // Settings are read once. Watching their file for changes means a watch on each folder beside it, node_modules and all.
        Args = ["--hostBuilder:reloadConfigOnChange=false", .. typed.Settings],
        ContentRootPath = folders.Root,
    });
    builder.WebHost.UseKestrelHttpsConfiguration().UseStaticWebAssets();
    builder.Configuration.AddUserSettings(folders);
    builder.Configuration.CompletePaths(folders);
    if (typed.ToRoom)
    {
        builder.Configuration.OpenToRoom();
    }
    builder.Configuration.CheckUrls();
    builder.AddEdge();
    var mode = builder.Configuration.NamesClusters() ? "real" : "lab";
    if (mode == "lab")
    {
        AddLab(builder);
    }
    builder.Services.AddClusters(builder.Configuration);
    builder.Services.AddTestdb(builder.Configuration);
    builder.Services.AddFailures();
    builder.Services.AddAudience(builder.Configuration);
    builder.Services.AddShop(builder.Configuration);
    builder.Services.AddOperations(builder.Configuration);
    builder.Services.AddStrategies();
    builder.Services.AddLive(mode);
    builder.Services.AddTimeline(builder.Configuration, mode, builder.Environment.ContentRootPath);
    builder.Services.AddAuth(builder.Configuration);
    builder.Services.AddMcpTools(builder.Configuration);
    builder.Services.AddHosting(mode);
    builder.AddTelemetry();

    var app = builder.Build();
    app.Services.CheckOptions();
    app.UseRequestPipeline();
    app.MapCompressedAssets();
    app.MapShop();
    app.MapLive();
    app.MapAudience();
    app.MapStage();
    app.MapSignIn();
    app.MapConsole();
    app.MapOperations();
    app.MapStrategies();
    app.MapTimeline();
    app.MapMcpTools();
    app.MapHosting();
    app.PrintBanner(room: () => HostNetwork.RoomAddressOf(app.Services.GetRequiredService<IServer>(), app.Configuration, typed.ToRoom));
    await app.RunAsync();
    return Environment.ExitCode;
}
catch (OperationCanceledException)
{
    // Stopped before it listened: by Ctrl-C, or by a lab that cannot start and has set the exit code.
    return Environment.ExitCode;
}
catch (OptionsValidationException e)
{
    await Console.Error.WriteLineAsync(string.Join(Environment.NewLine, e.Failures));
    return 1;
}
catch (Exception e) when (e is InvalidDataException or UnauthorizedAccessException)
{
    await Console.Error.WriteLineAsync(SettingsFile.Mistake(e));
    return 1;
}
catch (IOException e) when (e.InnerException is Microsoft.AspNetCore.Connections.AddressInUseException)
{
    await Console.Error.WriteLineAsync($"Urls: {e.Message} Stop the other program or set Urls.");
    return 1;
}

// Apart from the rest, so that the lab's library is not loaded without a lab.
static void AddLab(WebApplicationBuilder builder)
{
    try
    {
        var lab = builder.AddLab();
        builder.Configuration["Operations:RemoveNodes"] ??= "true";
        builder.Configuration.AddClusters(lab.Kubeconfig, lab.Clusters.Select(c => (c.Name, $"{c.Testdb}", $"{c.TestdbFederated}")));
    }
    catch (LabConfigurationException e)
    {
        throw new OptionsValidationException("Lab", typeof(LabAddresses), [e.Message]);
    }
}

public partial class Program;
