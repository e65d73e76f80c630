using System.Xml.Linq;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>These tests keep the default limits of <c>demoapp test</c>, so no lab runs beside them.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class DefaultLimits;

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

/// <summary>Starts all runs of a table when its first row asks, several at a time, because each one mostly waits.</summary>
internal sealed class SideBySide(string table, IEnumerable<string> rows, Func<string, AppTestCommand, string, string[]> getArguments)
{
    private static readonly SemaphoreSlim Slots = new(8);

    private readonly Lazy<Dictionary<string, Task<TestRun>>> runs =
        new(() => rows.ToDictionary(row => row, row => RunAsync(Repository.Output(table, row, "junit.xml"), row, getArguments)));

    public Task<TestRun> this[string row] => runs.Value[row];

    private static async Task<TestRun> RunAsync(string junit, string row, Func<string, AppTestCommand, string, string[]> getArguments)
    {
        await Slots.WaitAsync();
        try
        {
            var (test, folder) = (new AppTestCommand(), Path.GetDirectoryName(junit)!);
            Array.ForEach(Directory.GetFiles(folder), File.Delete);
            string[] files = ["--name", row, "--junit", junit, "--report", Path.Combine(folder, "report.html")];
            return new(await test.RunAsync([.. files, .. getArguments(row, test, folder)]), folder);
        }
        finally
        {
            Slots.Release();
        }
    }
}
