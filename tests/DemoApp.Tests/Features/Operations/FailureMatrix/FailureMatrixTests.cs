using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Xunit;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>
/// Tests operations as Sieve tests Kubernetes controllers: it records the API calls of an undisturbed run, and repeats the run for each
/// call and each <see cref="Mishap"/>. DEMOAPP_MATRIX=all runs every cell; a regular expression runs the cells that it matches.
/// </summary>
[Long(Minutes = 2)]
public sealed class FailureMatrixTests(FailureMatrixTests.LabPool labs, ITestOutputHelper output)
    : IClassFixture<FailureMatrixTests.LabPool>
{
    private const int Seed = 1;
    private const int SampleSize = 4;
    private const int ParallelLabs = 3;

    private static readonly TimeSpan Budget = TimeSpan.FromMinutes(2);
    private static readonly string? Filter = Environment.GetEnvironmentVariable("DEMOAPP_MATRIX");

    public static TheoryData<string> Scenarios => [.. Scenario.All.Select(scenario => scenario.Name)];

    [Theory]
    [InlineData("route")]
    [InlineData("stopped fault")]
    public async Task Sample_OfTheMatrix_KeepsEveryPromise(string name) =>
        await RunAsync(Scenario.Named(name), cells => cells.Take(SampleSize));

    [FullTier]
    [Theory]
    [MemberData(nameof(Scenarios))]
    public async Task Operation_WithAFailureAtAnyCall_KeepsEveryPromise(string name)
    {
        var (clock, share) = (Stopwatch.StartNew(), Budget / (Scenarios.Count + 4));
        await RunAsync(Scenario.Named(name), cells => Filter switch
        {
            null => cells.TakeWhile((_, index) => index < ParallelLabs || clock.Elapsed < share),
            "all" => cells,
            _ => cells.Where(cell => Regex.IsMatch($"{name}: {cell}", Filter)),
        });
    }

    private async Task RunAsync(Scenario scenario, Func<IEnumerable<Perturbation>, IEnumerable<Perturbation>> choose)
    {
        var calls = (await labs.RunAsync(scenario, null)).Calls;
        var cells = calls.SelectMany(call => Perturbation.At(call.Key, call.Value)).Where(scenario.Includes)
            .OrderBy(cell => $"{cell}", StringComparer.Ordinal).ToArray();
        new Random(Seed).Shuffle(cells);

        var clock = Stopwatch.StartNew();
        var (failures, runs) = (new ConcurrentQueue<string>(), 0);
        var options = new ParallelOptions { MaxDegreeOfParallelism = ParallelLabs };
        await Parallel.ForEachAsync(choose(cells), options, async (cell, _) =>
        {
            try
            {
                Interlocked.Increment(ref runs);
                if (!(await labs.RunAsync(scenario, cell)).HasStruck)
                {
                    output.WriteLine($"{scenario.Name}: {cell} was not reached");
                }
            }
            catch (Exception e)
            {
                failures.Enqueue($"{scenario.Name}: {cell}\n    {e.Message}");
                output.WriteLine($"{scenario.Name}: {cell}\n    {e.Message}");
            }
        });

        output.WriteLine($"{scenario.Name}: {calls.Count} calls, {runs} of {cells.Length} cells run in {clock.Elapsed.TotalSeconds:0} s");
        Assert.True(failures.IsEmpty, string.Join('\n', failures));
    }

    /// <summary>Reuses the labs of runs that have passed. A run that fails leaves its lab in an unknown state.</summary>
    public sealed class LabPool : IAsyncDisposable
    {
        private readonly ConcurrentBag<TestLab> idle = [];

        internal async Task<Saboteur> RunAsync(Scenario scenario, Perturbation? perturbation)
        {
            var lab = idle.TryTake(out var used) ? used : await TestLab.StartAsync();
            try
            {
                var recorded = await new MatrixRun(lab, scenario, perturbation).RunAsync();
                idle.Add(lab);
                return recorded;
            }
            catch
            {
                await lab.DisposeAsync();
                throw;
            }
        }

        public async ValueTask DisposeAsync()
        {
            foreach (var lab in idle)
            {
                await lab.DisposeAsync();
            }
        }
    }
}
