using System.Collections.Concurrent;
using System.Text;
using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Sites;
using DemoApp.Features.Talk.Setup;
using DemoApp.Kubernetes;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Microsoft.Extensions.Options;

namespace DemoApp.Commands;

/// <summary>Runs <c>demoapp check</c>: it starts the services that observe, and prints the setup check.</summary>
internal static class CheckHost
{
    /// <summary>Leaves time for the program's start and end within 30 seconds.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(26);

    /// <summary>The first probe can come before a port-forward is ready, or before a failure was diagnosed.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(4);

    /// <summary>The other hosted services would listen on a port, or take over stored operations.</summary>
    private static readonly Type[] Observers =
    [
        typeof(ClusterWatchers), typeof(TestdbSites), typeof(DatabaseTunnels), typeof(DatabaseFollower), typeof(ClusterFollower),
        typeof(DiagnosisService),
    ];

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(StartOptions start, Func<StartOptions, WebApplication> build)
    {
        SetupReport report;
        Target? target = null;
        ConcurrentQueue<SetupCheck> finished = [];
        try
        {
            report = await Task.Run(() => CheckAsync(start, Build, finished.Enqueue)).WaitAsync(Timeout, TimeProvider.System);
        }
        catch (NothingToCheckException e)
        {
            Console.WriteLine(e.Message);
            return 1;
        }
        catch (TimeoutException)
        {
            var summary = $"The check did not finish within {Timeout.TotalSeconds:0} s.";
            report = new([.. finished, new(null, "timeout", CheckStatus.Fail, summary, AdviseAfterTimeout(target))]);
        }

        Console.WriteLine(Format(report));
        return report.Ok ? 0 : 1;

        WebApplication Build(StartOptions options)
        {
            // Building the application would already prepare the lab's data folder.
            if (WebApplication.CreateBuilder(options.ToHostOptions()).AddSettings(options).IsLab)
            {
                throw new NothingToCheckException();
            }

            var app = build(options);
            target = app.Services.GetRequiredService<Target>();
            return app;
        }
    }

    public static async Task<SetupReport> CheckAsync(
        StartOptions start, Func<StartOptions, WebApplication> build, Action<SetupCheck> onChecked)
    {
        try
        {
            string[] settings = ["--Logging:Console:LogLevel:Default=None", .. start.Settings];
            await using var app = build(start with { Settings = settings, WillListen = false });
            var report = await ObserveAsync(app.Services, onChecked);
            return new([.. report.Checks, .. FindIgnored(app.Configuration)]);
        }
        catch (OptionsValidationException e)
        {
            var errors = e.Failures.Select(error => new SetupCheck(null, "settings", CheckStatus.Fail, "DemoApp cannot start.", error));
            return new([.. errors]);
        }
    }

    public static string Format(SetupReport report)
    {
        var text = new StringBuilder();
        foreach (var group in report.Checks.GroupBy(check => check.Cluster))
        {
            text.AppendLine(group.Key ?? "The whole setup");
            foreach (var check in group)
            {
                var symbol = check.Status switch { CheckStatus.Pass => "√ ", CheckStatus.Warn => "‼ ", _ => "× " };
                text.Append(symbol).AppendLine(check.Summary);
                if (check.Remedy is not null)
                {
                    text.Append("    ").AppendLine(check.Remedy);
                }
            }
            text.AppendLine();
        }
        text.Append(report.Ok ? "The setup is ready." : "The setup is not ready. Fix what has failed, and check again.");
        return QuotedText.Unwrap(text.ToString());
    }

    /// <param name="target">Null if DemoApp has not got as far as reading its settings.</param>
    public static string AdviseAfterTimeout(Target? target) => target switch
    {
        null => "DemoApp itself was slow to start, and has checked nothing. Try again when this machine is less busy.",
        { HasKubernetes: false } =>
            "The Redis server hangs. See whether it responds to redis-cli ping from this machine, and then try again.",
        _ => "An API server, a sign-in or a database hangs. Run kubectl get rec with each context, and then try again.",
    };

    private static IEnumerable<SetupCheck> FindIgnored(IConfiguration configuration) => IgnoredVariables
        .Describe(configuration, SettingCatalog.All)
        .Select(note => new SetupCheck(null, "settings", CheckStatus.Warn, "A setting is ignored.", note));

    private static async Task<SetupReport> ObserveAsync(IServiceProvider services, Action<SetupCheck> onChecked)
    {
        var observers = Observers.Select(type => (IHostedService)services.GetRequiredService(type)).ToList();
        try
        {
            await Task.WhenAll(observers.Select(observer => observer.StartAsync(CancellationToken.None)));
            await SettleAsync(services.GetRequiredService<ObservedStates>());
            return await services.GetRequiredService<SetupChecker>().RunAsync(onChecked, CancellationToken.None);
        }
        finally
        {
            await Task.WhenAll(observers.Select(observer => observer.StopAsync(CancellationToken.None)));
        }
    }

    private static async Task SettleAsync(ObservedStates states)
    {
        await states.Looked;
        using var timeout = new CancellationTokenSource(SettleTime, TimeProvider.System);
        while (!timeout.IsCancellationRequested && !IsSettled(states.Current))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, CancellationToken.None);
        }
    }

    private static bool IsSettled(ObservedState state)
    {
        var awaitsRec = state.Clusters.Any(cluster => cluster is { Connected: true, Rec: null, OtherRecs: null });
        return state.Names.All(state.Answers) && !awaitsRec;
    }

    private sealed class NothingToCheckException()
        : Exception("demoapp check needs --context NAME for each of your clusters, or --redis URL. The lab needs no check.");
}
