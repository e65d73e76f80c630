using System.Text;
using DemoApp.Cli;
using DemoApp.Commands;
using DemoApp.Features.Monitoring.Probes;
using DemoApp.Lab.Controllers;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.EndToEnd.Running;

/// <summary>
/// Runs the application and its lab inside the test process, on real ports. The JIT then compiles their code once for all tests, which
/// is most of what a start costs. Only the console and the signal handlers are replaced.
/// </summary>
internal sealed class InProcessHost : IProgramHost
{
    private readonly CancellationTokenSource interrupt = new();
    private readonly StringBuilder output = new();
    private readonly TextWriter log;
    private readonly LabVariant variant;

    public InProcessHost(IReadOnlyList<string> settings, TextWriter log, LabVariant? variant)
    {
        (this.log, this.variant) = (log, variant ?? new());
        // A shared lab outlives the test that started it, so it must not inherit that test's context.
        using (ExecutionContext.SuppressFlow())
        {
            Exit = Task.Run(() => RunAsync(settings));
        }
    }

    public string Output
    {
        get
        {
            lock (output)
            {
                return output.ToString();
            }
        }
    }

    public Task<int> Exit { get; }

    public Task InterruptAsync() => interrupt.CancelAsync();

    public async ValueTask DisposeAsync()
    {
        await InterruptAsync();
        await Exit.WaitAsync(Until.Timeout);
    }

    private async Task<int> RunAsync(IReadOnlyList<string> settings)
    {
        // The host finds the static assets by the application's name, which by default is that of the test assembly.
        string[] arguments = ["--applicationName=DemoApp", .. GenerousLimits.Arguments, .. settings];
        var start = new StartOptions(AppFolders.Find(Repository.Root), arguments, Room: false);
        try
        {
            await using var app = Program.Build(start, ReplaceConsole);
            await app.StartAsync(interrupt.Token);
            if (app.Services.GetRequiredService<Target>().Clusters.Any(cluster => cluster.UsesPortForward))
            {
                // The banner of real clusters depends on what the first probes find.
                await ShopWarmUp.RunAsync(app);
            }

            // The other programs skip the warm-up, because they share their compiled code.
            app.Services.GetRequiredService<Readiness>().WarmUp ??= Task.CompletedTask;
            if (!app.Lifetime.ApplicationStopping.IsCancellationRequested)
            {
                WriteLine(StartBanner.Create(app, start).GetText());
            }
            await app.WaitForShutdownAsync(interrupt.Token);
            return 0;
        }
        catch (Exception error)
        {
            WriteLine(string.Join('\n', StartupErrors.Describe(error) ?? [$"{error}"]));
            return 1;
        }
    }

    private void ReplaceConsole(WebApplicationBuilder builder)
    {
        builder.Logging.ClearProviders().AddProvider(new OutputLogger(WriteLine));
        // The log of a failed test has to show whether a database stopped serving, and why.
        builder.Logging.AddFilter(typeof(TestdbMonitor).FullName, LogLevel.Information);
        builder.Services.AddSingleton<IHostLifetime, NoSignalsLifetime>().AddSingleton(variant);
    }

    private void WriteLine(string text)
    {
        lock (output)
        {
            output.Append(text).Append('\n');
            // Work that the host has abandoned may still log after the file was closed.
            if (Exit is not { IsCompleted: true })
            {
                log.WriteLine(text);
            }
        }
    }

    private sealed class NoSignalsLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class OutputLogger(Action<string> writeLine, string category = "") : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => new OutputLogger(writeLine, categoryName);

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            writeLine($"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff} {logLevel} {category}: {formatter(state, exception)} {exception}");

        public void Dispose()
        {
        }
    }
}
