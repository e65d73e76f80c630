using System.Diagnostics;
using DemoApp.Bench;
using DemoApp.Bench.Measurements;

var measurements = new OrderedDictionary<string, Func<CancellationToken, Task<Figure[]>>>
{
    ["failover"] = FailoverTime.MeasureAsync,
    ["return"] = ReturnTime.MeasureAsync,
    ["outage"] = OutageLatency.MeasureAsync,
    ["survival"] = WriteSurvival.MeasureAsync,
    ["room"] = RoomLatency.MeasureAsync,
    ["page"] = PageThroughput.MeasureAsync,
    ["phone"] = PhoneLoadTime.MeasureAsync,
    ["live"] = LiveLatency.MeasureAsync,
    ["answers"] = AnswerBurst.MeasureAsync,
    ["experiment"] = ExperimentWaits.MeasureAsync,
    ["board"] = BoardCost.MeasureAsync,
    ["calls"] = CallTimes.MeasureAsync,
    ["testdb"] = TestdbThroughput.MeasureAsync,
    ["cost"] = CommandCost.MeasureAsync,
    ["keys"] = TestdbMemory.MeasureAsync,
    ["team"] = TeamFootprint.MeasureAsync,
    ["start"] = StartTime.MeasureAsync,
    ["idle"] = IdleCpu.MeasureAsync,
    ["memory"] = MemoryUse.MeasureAsync,
    ["booth"] = BoothMemory.MeasureAsync,
};
if (args.FirstOrDefault(name => !measurements.ContainsKey(name)) is { } unknown)
{
    Console.Error.WriteLine($"There is no measurement '{unknown}'. Names: {string.Join(' ', measurements.Keys)}");
    return 2;
}

using var interrupt = new CancellationTokenSource();
Console.CancelKeyPress += (_, e) =>
{
    e.Cancel = true;
    interrupt.Cancel();
};
var allMet = true;
foreach (var name in args.Length > 0 ? args : [.. measurements.Keys])
{
    Console.WriteLine(name);
    var watch = Stopwatch.StartNew();
    using var timeout = CancellationTokenSource.CreateLinkedTokenSource(interrupt.Token);
    timeout.CancelAfter(TimeSpan.FromMinutes(20));
    Figure[]? figures = null;
    try
    {
        figures = await measurements[name](timeout.Token);
        Array.ForEach(figures, Console.WriteLine);
    }
    catch (Exception) when (interrupt.IsCancellationRequested)
    {
        return 130;
    }
    catch (Exception e)
    {
        Console.Error.WriteLine($"{name} failed; the servers' logs are in test-output/bench. {e}");
    }
    Console.WriteLine($"  took {watch.Elapsed.TotalSeconds:0} s");
    allMet &= figures?.All(figure => figure.IsMet) ?? false;
    if (!Runs.Quick)
    {
        BenchmarksFile.Update(name, figures);
    }
}
if (args.Length == 0 && !Runs.Quick)
{
    BenchmarksFile.NoteFullRun();
}
return allMet ? 0 : 1;
