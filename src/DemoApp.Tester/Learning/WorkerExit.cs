using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Learning;

/// <summary>The end of one process of a <c>--worker</c>.</summary>
/// <param name="Output">Its last lines.</param>
internal sealed record WorkerExit(int Worker, TimeSpan At, int Code, string[] Output)
{
    /// <summary>Says how often each worker exited, and adds the output of its first exit, which shows the cause.</summary>
    public static IEnumerable<Cost> Describe(IEnumerable<WorkerExit> exits, AppTestOptions options) =>
        exits.GroupBy(exit => exit.Worker).Select(ofWorker =>
        {
            var first = ofWorker.First();
            var times = ofWorker.Count() > 1 ? $" {ofWorker.Count()} times, first" : "";
            var sentence = $"{options.NameWorker(first.Worker)} exited{times} with code {first.Code}, and the test restarted it.";
            // Many workers exit in every scenario, and their stack traces would bury the verdicts.
            var exception = first.Output.LastOrDefault(OutputTail.NamesException);
            var lines = options.IsVerbose || exception is null ? first.Output : [exception];
            return new Cost(string.Join('\n', lines.Select(line => $"| {line}").Prepend(sentence)));
        });
}
