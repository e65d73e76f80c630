using System.Net;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Common;
using DemoApp.Tester.Requests;

namespace DemoApp.Tester;

/// <summary>What <c>demoapp test</c> was asked to do.</summary>
/// <param name="Command">The program that starts the application, and its arguments; empty if the test starts no such program.</param>
internal sealed record AppTestOptions(IReadOnlyList<string> Command)
{
    public const string DefaultMasterName = "mymaster";

    /// <summary>The lab has this many ports left for workers.</summary>
    public const int MaxWorkers = 7;

    /// <summary>Whether somebody else starts and stops the application.</summary>
    public bool Attaches => Command is [] && Workers is [];

    /// <summary>The shell commands of the workers that the test starts and supervises. Their numbers start at 1.</summary>
    public IReadOnlyList<string> Workers { get; init; } = [];

    /// <summary>The values of <c>--env</c>, with their placeholders. Null leaves a setting as it is. A later one wins.</summary>
    public IReadOnlyList<KeyValuePair<string, string?>> Variables { get; init; } = [];

    /// <summary>The servers besides the test's that the application may connect to, although they look like Redis.</summary>
    public IReadOnlyList<DnsEndPoint> Allowed { get; init; } = [];

    /// <summary>Whether the application only produces, so that its jobs may stay in their queue.</summary>
    public bool ExpectsNoWorker { get; init; }

    /// <summary>The Redis commands that need not come back, as the output names them.</summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];

    /// <summary>The name under which the Sentinels monitor the master.</summary>
    public string MasterName { get; init; } = DefaultMasterName;

    /// <summary>Tells two services apart in the reports.</summary>
    public string? Name { get; init; }

    /// <summary>Without a URL, the verdict rests on the Redis connections alone.</summary>
    public RequestTemplate Requests { get; init; } = new([]);

    public IReadOnlyList<Scenario> Scenarios { get; init; } = Scenario.GetDefaults(withSentinel: false);

    /// <summary>Whether the application finds its master through Sentinels that the test starts.</summary>
    public bool UsesSentinel { get; init; }

    /// <summary>Whether the proxies speak TLS to the application.</summary>
    public bool UsesTls { get; init; }

    /// <summary>The longest that any request may take.</summary>
    public TimeSpan MaxWait { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Whether the user has asked for that limit. A scenario then passes only if its wait was measured.</summary>
    public bool IsMaxWaitGiven { get; init; }

    /// <summary>How soon after the database's return the application must work again.</summary>
    public TimeSpan BackWithin { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the application may take to start, including its build, and how long the check may take.</summary>
    public TimeSpan StartTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>How long the application is watched before the first fault.</summary>
    public TimeSpan Learn { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>How long the database is down in the scenarios that use this option; null for their defaults.</summary>
    public TimeSpan? Outage { get; init; }

    /// <summary>A shell command that must exit with 0 after each scenario.</summary>
    public string? Check { get; init; }

    /// <summary>A shell command that runs during each fault, and must exit with 0. The fault lasts until it ends.</summary>
    public string? CheckDuring { get; init; }

    /// <summary>Whether every request must get the status that it had before the fault.</summary>
    public bool MustServe { get; init; }

    /// <summary>Where the proxies listen.</summary>
    public IPAddress Listen { get; init; } = IPAddress.Loopback;

    /// <summary>Whether other machines can reach the proxies, so that the server must ask for a password.</summary>
    public bool ListensBeyondLoopback => !IPAddress.IsLoopback(Listen);

    /// <summary>The password of a server that the test starts; null for none.</summary>
    public string? Password { get; init; }

    /// <summary>The port of the first address; null for a free one.</summary>
    public int? Port { get; init; }

    /// <summary>The program to start in place of testdb.</summary>
    public string? Server { get; init; }

    /// <summary>The user's server to use in place of testdb.</summary>
    public RedisUrl? Redis { get; init; }

    /// <summary>The certificates to trust for <see cref="Redis"/>; null for the system's.</summary>
    public X509Certificate2Collection? Authorities { get; init; }

    /// <summary>Whether the terminal also gets the lists of commands that a worker's sentence stands for.</summary>
    public bool IsVerbose { get; init; }

    public string? JUnitFile { get; init; }

    public string? ReportFile { get; init; }

    /// <summary><see cref="Command"/> as the output shows it.</summary>
    public string CommandText => HidePassword(string.Join(' ', Command));

    /// <summary><see cref="Workers"/> as the output shows them.</summary>
    public IEnumerable<string> WorkerTexts => Workers.Select(HidePassword);

    /// <summary>Begins a sentence about a worker.</summary>
    public string NameWorker(int number) => Workers.Count > 1 && number > 0 ? $"Worker {number}" : "The worker";

    private string HidePassword(string text) => Passwords.Hide(text, Redis?.Password ?? Password);
}

/// <summary>The test could not be run, so there is no verdict. The message tells the user what to do.</summary>
internal class AppTestException(string message) : Exception(message);
