using System.Net.Http.Headers;
using DemoApp.Auth;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Tests.Running;

/// <summary>The whole program with a lab of its own, on Kestrel: what a stranger on the network meets.</summary>
public sealed class RunningApplication : IAsyncLifetime
{
    public const string Passcode = "test-passcode-31";
    private static readonly string[] Shops = ["/", "/sites/demo-clusterb"];
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-tests-").FullName;
    private readonly List<string> errors = [];
    private readonly string[] settings;
    private StartedProgram? program;

    public RunningApplication()
        : this([])
    {
    }

    internal RunningApplication(params string[] settings) => this.settings = settings;

    /// <summary>Whether the start waits until both shops serve.</summary>
    internal bool WaitsForShops { get; init; } = true;

    internal Uri Address { get; private set; } = null!;

    internal string Kubeconfig => Path.Combine(folder, "lab", "kubeconfig");

    internal Uri? Https { get; private set; }

    /// <summary>The token of the one-time link; null once used.</summary>
    internal string? Link => Services.GetRequiredService<PresenterKeys>().LinkToken;

    internal IServiceProvider Services { get; private set; } = null!;

    /// <summary>What was logged as an error.</summary>
    internal IReadOnlyList<string> Errors
    {
        get
        {
            lock (errors)
            {
                return [.. errors];
            }
        }
    }

    public async ValueTask InitializeAsync() =>
        await FailedFixtures.GuardAsync(string.Join(' ', [nameof(RunningApplication), .. settings]), StartAsync);

    /// <summary>Keeps no cookie, follows no redirect.</summary>
    internal HttpClient Client(bool presenter = false)
    {
        var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = Address };
        if (presenter)
        {
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Passcode);
        }
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        await (program?.DisposeAsync() ?? ValueTask.CompletedTask);
        Directory.Delete(folder, recursive: true);
    }

    private async Task StartAsync()
    {
        program = new(
        [
            "--applicationName=DemoApp", "--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0", "--Lab:Pace=0.05",
            $"--Lab:DataDirectory={Path.Combine(folder, "lab")}", $"--Presenter:Passcode={Passcode}", .. GenerousLimits.Arguments,
            .. settings,
        ]);
        Services = (await program.HostAsync()).Services;
        try
        {
            await ConnectAsync();
        }
        finally
        {
            // The errors of a program that has stopped, such as a disposed service, would hide why it did.
            await program.ThrowIfStoppedAsync();
        }
    }

    private async Task ConnectAsync()
    {
        Services.GetRequiredService<ILoggerFactory>().AddProvider(new ErrorNotes(errors));
        var addresses = Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Select(one => new Uri(one)).ToArray();
        (Address, Https) = (addresses.First(one => one.Scheme == "http"), addresses.FirstOrDefault(one => one.Scheme == "https"));
        using var client = Client();
        await Until.SeenAsync("both shops", async () =>
        {
            var answers = await Task.WhenAll(Shops.Select(page => client.GetAsync(new Uri(page, UriKind.Relative))));
            return answers.Select(answer => (int)answer.StatusCode).ToArray();
        }, statuses => !WaitsForShops || statuses.All(status => status == 200));
    }

    private sealed class ErrorNotes(List<string> errors) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                lock (errors)
                {
                    errors.Add($"{formatter(state, exception)} {exception}");
                }
            }
        }

        public void Dispose()
        {
        }
    }
}
