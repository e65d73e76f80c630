namespace DemoApp.Tester.Tests.Generated;

internal enum Fetch
{
    Blocking,
    Polling,

    /// <summary>The worker polls with the script with which the web process queues.</summary>
    SharedScript,
    Stream,
    Subscription,
}

internal enum Defect
{
    None,

    /// <summary>Beside a URL only the worker ends. A subscriber thus never subscribes again.</summary>
    Exits,
    Hangs,
    PausesTooLong,

    /// <summary>The URL answers 202 although the job could not be queued.</summary>
    Drops,
}

/// <summary>
/// An application with a worker, chosen by a seed. <see cref="SimulatedApp"/> and tests/libraries/generated.py both play it.
/// Times are in seconds.
/// </summary>
internal sealed record GeneratedApp(int Seed, string Scenario, Fetch Fetch, bool HasUrl, bool HasId, Defect Defect)
{
    /// <summary>How long a read blocks, or how long a worker that polls sleeps when it has found nothing.</summary>
    public double Wait { get; init; }

    /// <summary>How many jobs are in the queue at the start.</summary>
    public int Backlog { get; init; }

    public double JobTime { get; init; }

    public double RetryDelay { get; init; }

    public double StartDelay { get; init; }

    /// <summary>How long <see cref="Defect.PausesTooLong"/> lasts.</summary>
    public double Pause { get; init; }

    /// <summary>Whether the defect shows only after one more fetch has succeeded, as with a client that resends a command.</summary>
    public bool Resends { get; init; }

    /// <summary>Whether the worker writes a result for each job.</summary>
    public bool Acknowledges { get; init; }

    /// <summary>Whether a timer writes a key twice a second, whatever becomes of the worker.</summary>
    public bool HasHeartbeat { get; init; }

    public bool IsSound => Defect == Defect.None;

    public bool Blocks => Fetch is Fetch.Blocking or Fetch.Stream;

    public static GeneratedApp Create(int seed)
    {
        var random = new Random(seed);
        var (scenario, fetch) = (Pick("outage", "node-failure", "dead-connections"), Pick(Enum.GetValues<Fetch>()));
        var hasUrl = random.Next(3) > 0;
        var hasId = hasUrl && Toss();
        var defect = Toss() ? Defect.None : Pick([.. Enum.GetValues<Defect>().Skip(1).Where(kind => hasId || kind != Defect.Drops)]);
        var app = new GeneratedApp(seed, scenario, fetch, hasUrl, hasId, defect)
        {
            Backlog = fetch != Fetch.Subscription && Toss() ? (int)Between(5, 5000) : 0,
            JobTime = Between(0.01, 0.3),
            RetryDelay = Between(0.1, 1),
            StartDelay = Toss() ? 0 : Between(0.1, 2.5),
            Resends = fetch != Fetch.Subscription && Toss(),
            Acknowledges = fetch == Fetch.Stream || Toss(),
            HasHeartbeat = Toss(),
        };
        // A worker that blocks for longer cannot notice a dead connection in time, so it would not be sound.
        var wait = app.Blocks ? Pick<int>(scenario is "dead-connections" ? [1, 2] : [1, 2, 5, 30]) : Between(0.1, 5);
        // A long read that never returns would hide the defect from the application itself.
        app = app with { Wait = wait, Resends = app.Resends && wait <= 5 };
        var interval = fetch is Fetch.Polling or Fetch.SharedScript ? wait : 0;
        var limit = 5 + (scenario is "dead-connections" ? 2 * interval : interval);
        app = app with { Pause = limit + 1 + Between(0.5, 4) + (app.Resends ? 0 : 4) };
        // Many loops sleep after an error for as long as after an empty queue. With work waiting, that would be too long.
        return interval > 0 && app is { Backlog: 0, HasUrl: false } && Toss() ? app with { RetryDelay = interval } : app;

        bool Toss() => random.Next(2) == 0;

        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];

        // Each order of magnitude is equally likely.
        double Between(double min, double max) => Math.Round(min * Math.Pow(max / min, random.NextDouble()), 2);
    }

    /// <summary>Returns the default options, with this application's scenario and URL.</summary>
    public AppTestOptions GetOptions(string[] command, int port) => new(command)
    {
        Scenarios = [Tester.Scenario.All.Single(known => known.Name == Scenario)],
        Requests = new(HasUrl ? [$"http://127.0.0.1:{port}/{(HasId ? "{id}" : "job")}"] : []),
    };
}
