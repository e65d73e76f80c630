using DemoApp.Auth;
using DemoApp.Cli;
using DemoApp.Cli.Teams;
using DemoApp.Kubernetes.Tunnels;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Loopback;
using Microsoft.Extensions.Options;

namespace DemoApp.Features.Board;

/// <summary><c>demoapp board</c>: a small web server of its own, without a shop or a lab. It is only a client of the teams' labs.</summary>
internal static class BoardHost
{
    private const string ContextSetting = "Clusters:0:Context";
    private const string KubeconfigSetting = "Clusters:0:Kubeconfig";

    /// <summary>What <c>--port</c> and <c>--context</c> stand for, and the file of that context.</summary>
    private static readonly string[] Settings = ["Urls", ContextSetting, "Clusters:0:Discover", KubeconfigSetting];

    /// <returns>The exit code 0.</returns>
    /// <exception cref="OptionsValidationException">The file or a setting is wrong.</exception>
    public static async Task<int> RunAsync(StartOptions start, string teamsFile)
    {
        List<string> errors = [];
        var teams = TeamList.Read(teamsFile, errors);
        ThrowIfAny(errors);
        await using var app = Build(start, teams, TimeProvider.System, teamsFile);
        try
        {
            await app.StartAsync();
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C came before the board listened.
            return 0;
        }

        var address = app.Urls.First();
        System.Console.WriteLine($"""
            The board of {teams.Count} {(teams.Count == 1 ? "team" : "teams")} is running.

              Board    {address}
              Sign in  {address}/#token={app.Services.GetRequiredService<PresenterKeys>().LinkToken}

            Only "Start over" needs the sign-in link. Ctrl-C stops the board, and leaves the labs running.
            """);
        await app.WaitForShutdownAsync();
        return 0;
    }

    /// <exception cref="OptionsValidationException">A setting is not the board's, or the address cannot be used.</exception>
    public static WebApplication Build(StartOptions start, IReadOnlyList<TeamEntry> teams, TimeProvider time, string? teamsFile)
    {
        LoopbackProxyBypass.Install();
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions
        {
            ApplicationName = typeof(BoardHost).Assembly.GetName().Name,
            Args = ["--hostBuilder:reloadConfigOnChange=false", .. start.Settings],
            ContentRootPath = start.Folders.Root,
        });
        builder.WebHost.UseStaticWebAssets();
        builder.Configuration.UseDefaultUrl();
        var flags = new ConfigurationBuilder().AddCommandLine([.. start.Settings]).Build();
        ThrowIfAny([.. FindErrors(flags, builder.Configuration)]);

        builder.WebHost.ConfigureKestrel(options => ServerLimits.Apply(options, isBehindAProxy: false));
        builder.Services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = true);
        builder.Services.AddWebAssets();
        builder.Services.AddSingleton<LocalHostNames>();
        builder.Services.AddSingleton(new PresenterKeys(new()));
        builder.Services.AddSingleton(_ => new HostingCluster(flags[KubeconfigSetting], flags[ContextSetting], time));
        builder.Services.AddSingleton(services => new ForgetStore(teamsFile, services.GetRequiredService<ILogger<ForgetStore>>()));
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<BoardService>(services, teams, time));
        builder.Services.AddHostedService(services => services.GetRequiredService<BoardService>());

        var app = builder.Build();
        app.UseSecurityHeaders();
        app.Use(RefuseOtherHostNames);
        app.UseVersionedAssets();
        app.Use(ExplainBadRequestsAsync);
        app.UseMiddleware<RequestBodyMiddleware>();
        app.UseMiddleware<DryRunMiddleware>("GET /api/v1/board shows each team's lab.");
        app.UseRouting();
        app.UseMiddleware<ApiValidationMiddleware>();
        app.MapCompressedAssets();
        app.MapBoard();
        return app;
    }

    private static void ThrowIfAny(List<string> errors)
    {
        if (errors.Count > 0)
        {
            throw new OptionsValidationException(Options.DefaultName, typeof(BoardHost), errors);
        }
    }

    private static IEnumerable<string> FindErrors(IConfiguration flags, IConfiguration configuration)
    {
        var given = flags.AsEnumerable().Where(setting => setting.Value is not null).Select(setting => setting.Key);
        if (given.Except(Settings, StringComparer.OrdinalIgnoreCase).Any())
        {
            return [BoardCommand.OnlyItsFlags];
        }
        if (ListenAddresses.Read(configuration).FirstOrDefault(address => !address.IsLocal) is { } open)
        {
            return [$"{open.Setting} is {open.Url}, but the board listens only on this machine. Use --port 8080."];
        }
        return UrlCheck.FindErrors(configuration);
    }

    /// <summary>The demo's <see cref="FailuresMiddleware"/> would write the shop's error pages, which the board does not have.</summary>
    private static async Task ExplainBadRequestsAsync(HttpContext http, RequestDelegate next)
    {
        try
        {
            await next(http);
        }
        catch (BadHttpRequestException error)
        {
            await TypedResults.Problem(RequestErrors.Describe(http, error), statusCode: error.StatusCode).ExecuteAsync(http);
        }
    }

    /// <summary>Any website can point its own name at 127.0.0.1. Unlike the demo, the board is never behind a proxy.</summary>
    private static Task RefuseOtherHostNames(HttpContext http, RequestDelegate next)
    {
        if (http.RequestServices.GetRequiredService<LocalHostNames>().IsLocalOrAddress(http.Request))
        {
            return next(http);
        }
        return TypedResults.Problem("Open the board under localhost.", statusCode: 403, title: "Unknown host name").ExecuteAsync(http);
    }
}
