using System.Xml.Linq;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>These tests keep the default limits of <c>demoapp test</c>, so no lab runs beside them.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class DefaultLimits : ICollectionFixture<SideBySide>;

/// <summary>One run of <c>demoapp test</c>.</summary>
/// <param name="Folder">Has the application's log and the reports.</param>
internal sealed record TestRun(ToolAnswer Answer, string Folder)
{
    public string Text => Answer.Output + Answer.Error;

    /// <summary>The names of the scenarios that passed, from the JUnit file.</summary>
    public string[] Passed =>
    [
        .. Scenarios.Where(scenario => scenario.Element("failure") is null && scenario.Element("error") is null).Select(NameOf),
    ];

    /// <summary>What each scenario observed, by its name.</summary>
    public Dictionary<string, string> Observed => Scenarios.ToDictionary(NameOf, scenario => scenario.Element("system-out")!.Value);

    /// <summary>It is zero if the command wrote no JUnit file, so that the test can show the command's error.</summary>
    public double StalledSeconds =>
        File.Exists(JUnit) ? (double)XDocument.Load(JUnit).Descendants("property").Single().Attribute("value")! : 0;

    private string JUnit => Path.Combine(Folder, "junit.xml");

    private IEnumerable<XElement> Scenarios => XDocument.Load(JUnit).Descendants("testcase");

    private static string NameOf(XElement scenario) => scenario.Attribute("name")!.Value;
}

/// <summary>Starts the runs that the selected tests need, several at a time, because each one mostly waits.</summary>
public sealed class SideBySide : IAsyncDisposable
{
    private const int MaxAttempts = 3;

    private readonly SemaphoreSlim slots = new(6);
    private readonly Dictionary<string, Task<TestRun>> runs = [];

    /// <summary>A compiler would take the cores from the runs, so they all wait for it.</summary>
    private readonly Task compiled = AspNetCorePageTests.CompileAsync(GetRows<AspNetCorePageTests>());

    public SideBySide()
    {
        // The longest runs come first.
        Start<ShopUnderTestTests>("examples", ShopUnderTestTests.GetArguments);
        Start<ExampleTests>("examples", ExampleTests.GetArguments);
        Start<AspNetCorePageTests>("examples", AspNetCorePageTests.GetArguments);
        Start<SentinelTests>("sentinel", SentinelTests.GetArguments);
        Start<FrameworkTests>("frameworks", FrameworkTests.GetArguments);
        Start<QueueTests>("queues", QueueTests.GetArguments);
        Start<SharedQueueTests>("shared-queue", SharedQueueTests.GetArguments);
        Start<StallTests>("stalls", StallTests.GetArguments);
        Start<ShapeTests>("shapes", ShapeTests.GetArguments);
    }

    /// <param name="row">The test must name it in its <see cref="NeedsRunAttribute"/>.</param>
    internal Task<TestRun> this[string row] => runs[row];

    /// <summary>Waits for the runs that a failed test has not read. A run's error belongs to its test.</summary>
    public async ValueTask DisposeAsync()
    {
        await WhenAllEndedAsync();
        slots.Dispose();
    }

    internal async Task WhenAllEndedAsync() =>
        await Task.WhenAll(runs.Values.ToArray<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static IEnumerable<string> GetRows<TTests>() =>
        SelectedTests.All.Where(test => test.TestClass.Class == typeof(TTests)).SelectMany(NeedsRunAttribute.GetRows).Distinct();

    private void Start<TTests>(string folder, Func<string, AppTestCommand, string, string[]> getArguments)
    {
        foreach (var row in GetRows<TTests>())
        {
            runs.Add(row, RunAsync(Repository.Output(folder, row, "junit.xml"), row, getArguments));
        }
    }

    /// <summary>A stall distorts the times, so it causes another attempt, whatever the verdict. A failure alone never does.</summary>
    private async Task<TestRun> RunAsync(string junit, string row, Func<string, AppTestCommand, string, string[]> getArguments)
    {
        await compiled;
        await slots.WaitAsync();
        try
        {
            var run = await RunOnceAsync();
            for (var attempts = 1; attempts < MaxAttempts && run.StalledSeconds > 0; attempts++)
            {
                Console.WriteLine($"Repeating the run {row}, which stalled for {run.StalledSeconds:0.0} s");
                run = await RunOnceAsync();
            }
            return run;
        }
        finally
        {
            slots.Release();
        }

        async Task<TestRun> RunOnceAsync()
        {
            var (test, folder) = (new AppTestCommand(), Path.GetDirectoryName(junit)!);
            Array.ForEach(Directory.GetFiles(folder), File.Delete);
            string[] files = ["--name", row, "--junit", junit, "--report", Path.Combine(folder, "report.html")];
            return new(await test.RunAsync([.. files, .. getArguments(row, test, folder)]), folder);
        }
    }
}
