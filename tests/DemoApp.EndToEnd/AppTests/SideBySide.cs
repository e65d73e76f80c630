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
        .. XDocument.Load(Path.Combine(Folder, "junit.xml")).Descendants("testcase")
            .Where(one => one.Element("failure") is null && one.Element("error") is null).Select(one => one.Attribute("name")!.Value),
    ];
}

/// <summary>Starts the runs of all tables, several at a time, because each one mostly waits.</summary>
public sealed class SideBySide : IAsyncDisposable
{
    private readonly SemaphoreSlim slots = new(8);
    private readonly Dictionary<string, Task<TestRun>> runs = [];

    public SideBySide()
    {
        // The longest runs come first.
        runs[ShopUnderTestTests.Row] = RunAsync(Repository.Output("examples", "shop", "junit.xml"), "shop", ShopUnderTestTests.GetArguments);
        foreach (var row in SentinelTests.Rows)
        {
            runs[$"sentinel/{row}"] = RunAsync(Repository.Output("sentinel", row, "junit.xml"), row, SentinelTests.GetArguments);
        }
        foreach (var row in ExampleTests.Rows)
        {
            runs[row] = RunAsync(Repository.Output("examples", row, "junit.xml"), row, ExampleTests.GetArguments);
        }
        foreach (var row in FrameworkTests.Rows)
        {
            runs[row] = RunAsync(Repository.Output("frameworks", row, "junit.xml"), row, FrameworkTests.GetArguments);
        }
        foreach (var row in QueueTests.Rows)
        {
            runs[row] = RunAsync(Repository.Output("queues", row, "junit.xml"), row, QueueTests.GetArguments);
        }
    }

    internal Task<TestRun> this[string row] => runs[row];

    /// <summary>Waits for the runs of tests that were filtered out. A run's error belongs to its test.</summary>
    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(runs.Values.ToArray<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        slots.Dispose();
    }

    private async Task<TestRun> RunAsync(string junit, string row, Func<string, AppTestCommand, string, string[]> getArguments)
    {
        await slots.WaitAsync();
        try
        {
            var (test, folder) = (new AppTestCommand(), Path.GetDirectoryName(junit)!);
            Array.ForEach(Directory.GetFiles(folder), File.Delete);
            string[] files = ["--name", row, "--junit", junit, "--report", Path.Combine(folder, "report.html")];
            return new(await test.RunAsync([.. files, .. getArguments(row, test, folder)]), folder);
        }
        finally
        {
            slots.Release();
        }
    }
}
