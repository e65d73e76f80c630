using DemoApp.Cli;
using DemoApp.Composition;
using DemoApp.Features.Drill;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Monitoring.Probes;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Platform.Background;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using Microsoft.Extensions.Logging.Abstractions;

namespace DemoApp.Commands;

/// <summary>Runs <c>demoapp drill</c>: starts or resumes a drill in the application, and reports on it in the terminal.</summary>
internal sealed class DrillHost(
    OperationEngine engine, OperationRegistry registry, OperationLog log, DrillService drills, DrillStore store, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>A lab that has just started needs a moment before it is healthy.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(15);

    private static readonly OperationCaller Caller = new("demoapp drill");

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(StartOptions start, DrillOptions options, Func<StartOptions, NewLabLoop, WebApplication> build)
    {
        var builder = WebApplication.CreateBuilder(start.ToHostOptions());
        builder.AddSettings(start);
        var refusal = Target.IsNamedIn(builder.Configuration) ? Incidents.LabOnly : Incidents.WhyUnknown(options.Incident);
        if (refusal is not null)
        {
            return Fail(refusal);
        }
        var labFolder = LabFolder.Of(builder.Configuration, builder.Environment.ContentRootPath);
        if (options.List)
        {
            return List(labFolder);
        }
        if (LabFolder.IsInUse(labFolder))
        {
            return Fail($"DemoApp is already running, with its data in {labFolder}. Sign in to its console, and open /drill there.");
        }

        return await DemoHost.RunAsync(start, build, serveFirst: app => ServeAsync(app, start, options));
    }

    /// <summary>Reports the drills of a plain start in the terminal, whether they are resumed or new.</summary>
    public static void AnnounceWhenStarted(WebApplication app, StartOptions start) => app.Lifetime.ApplicationStarted.Register(() =>
        _ = new ErrorBoundary(app.Logger).RunAsync(
            "announcing drills",
            () => ActivatorUtilities.CreateInstance<DrillHost>(app.Services).AnnounceAsync(StartBanner.Create(app, start).Address),
            app.Lifetime.ApplicationStopping));

    private static int List(string labFolder)
    {
        var stored = new DrillStore(labFolder, NullLogger.Instance);
        if (stored.Problem is { } problem)
        {
            return Fail(problem);
        }
        Console.WriteLine(DrillText.List(stored.Best));
        return 0;
    }

    private static async Task<int> ServeAsync(WebApplication app, StartOptions start, DrillOptions options)
    {
        await app.StartAsync();
        var stopping = app.Lifetime.ApplicationStopping;
        var exitCode = 0;
        try
        {
            await ShopWarmUp.RunAsync(app);
            stopping.ThrowIfCancellationRequested();
            await ActivatorUtilities.CreateInstance<DrillHost>(app.Services)
                .FollowAsync(options.Incident, StartBanner.Create(app, start), stopping);
        }
        catch (OperationRefusedException e)
        {
            exitCode = Fail(e.Message);
            app.Lifetime.StopApplication();
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // The drill is stored, and resumes at the next start.
        }

        await app.WaitForShutdownAsync();
        return exitCode;
    }

    /// <returns>The exit code 1.</returns>
    private static int Fail(string message)
    {
        Console.Error.WriteLine(QuotedText.Unwrap(message));
        return 1;
    }

    private async Task FollowAsync(int? incident, StartBanner banner, CancellationToken ct)
    {
        await registry.FirstSync.WaitAsync(ct);
        if (drills.Current.Status is DrillStatus.Preparing or DrillStatus.Running)
        {
            Console.WriteLine($"Resuming the unfinished drill. To start another one, give it up at {banner.Address}/drill.");
        }
        else
        {
            Console.WriteLine("Preparing the drill. This takes up to a minute.");
            await StartAsync(new DrillRequest(incident), ct);
        }

        var drill = await WaitAsync(view => view.Status != DrillStatus.Preparing, ct);
        if (drill.Status == DrillStatus.Running)
        {
            Console.WriteLine(DrillText.Page(drill, banner, Environment.GetEnvironmentVariable("PATH")));
        }
        else
        {
            Console.WriteLine(QuotedText.Unwrap($"The drill could not run. {drill.Error}"));
        }

        Announce(banner.Address, isStatusShown: true);
    }

    private async Task AnnounceAsync(string address)
    {
        await registry.FirstSync;
        Announce(address, isStatusShown: drills.Current.Status != DrillStatus.Running);
    }

    /// <summary>Prints each change of a drill from now on, and the checks of one that is running.</summary>
    private void Announce(string address, bool isStatusShown)
    {
        var current = store.Last;
        var shown = isStatusShown && current is not null ? current with { Conditions = [] } : null;
        store.Follow(drill =>
        {
            // The record of an unfinished drill outlives Lab:Reset, and its operation does not.
            if (log.Find(drill.Id) is not null)
            {
                foreach (var line in DrillText.Changes(shown, drill, address, time.GetUtcNow()))
                {
                    Console.WriteLine(QuotedText.Unwrap(line));
                }
            }
            shown = drill;
        });
    }

    /// <summary>Starts the drill. A lab that an earlier session left broken is reset first.</summary>
    private async Task StartAsync(OperationRequest request, CancellationToken ct)
    {
        await WaitAsync(view => !view.Restoring, ct);
        if (await TryStartAsync(request, ct))
        {
            return;
        }

        Console.WriteLine("The lab is not in its initial state, so it is reset first.");
        var reset = await engine.StartAsync(ResetKind.Request, Caller, key: null, ct);
        await WaitAsync(_ => log.Find(reset.Id) is not { IsRunning: true }, ct);
        await engine.StartAsync(request, Caller, key: null, ct);
    }

    /// <returns>False if the request still meets a conflict after <see cref="StartTimeout"/>.</returns>
    private async Task<bool> TryStartAsync(OperationRequest request, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            try
            {
                await engine.StartAsync(request, Caller, key: null, ct);
                return true;
            }
            catch (OperationRefusedException e) when (e.Refusal.Status == StatusCodes.Status409Conflict && log.Stop is null)
            {
                if (time.GetElapsedTime(started) > StartTimeout)
                {
                    return false;
                }
                await Task.Delay(PollInterval, time, ct);
            }
        }
    }

    private async Task<DrillView> WaitAsync(Func<DrillView, bool> condition, CancellationToken ct)
    {
        var view = drills.Current;
        while (!condition(view))
        {
            await Task.Delay(PollInterval, time, ct);
            view = drills.Current;
        }

        return view;
    }
}
