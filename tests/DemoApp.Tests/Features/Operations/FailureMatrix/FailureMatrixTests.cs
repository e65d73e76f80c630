using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using DemoApp.Features.Operations.Kinds;
using Xunit;

namespace DemoApp.Tests.Features.Operations.FailureMatrix;

/// <summary>
/// Tests operations as Sieve tests Kubernetes controllers: it records the API calls of an undisturbed run, and repeats the run for each
/// call and each <see cref="Mishap"/>. DEMOAPP_MATRIX=all runs every cell; a regular expression runs the cells that it matches.
/// </summary>
[StartsEarly(Minutes = 2)]
[CiTier]
public sealed class FailureMatrixTests(FailureMatrixTests.LabPool labs, ITestOutputHelper output)
    : IClassFixture<FailureMatrixTests.LabPool>
{
    private const int ParallelLabs = 3;

    private static readonly string? Filter = Environment.GetEnvironmentVariable("DEMOAPP_MATRIX");

    public static TheoryData<string> Scenarios => [.. Scenario.All.Select(scenario => scenario.Name)];

    [Theory]
    [InlineData("route")]
    [InlineData("stopped fault")]
    public Task Sample_OfTheMatrix_KeepsEveryPromise(string name) => RunAsync(name, cell => !cell.HasPeer, sampleSize: 3);

    [Fact]
    public Task Route_WithTwoLiveReplicas_KeepsEveryPromise() => RunAsync("route", cell => cell.HasPeer, sampleSize: 2);

    [Fact]
    public Task TimeLimit_DuringAStop_WaitsUntilItIsLifted()
    {
        var request = new BreakRequest([Scenario.A], TimeLimit: "120", Then: "repair");
        return labs.RunAsync(new("stopped break past its limit", request) { IsStopped = true, StopOutlastsLimit = true }, null);
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    [FullTier("It plays about a hundred operations to their end, each with another failure.")]
    public Task Operation_WithAFailureAtAnyCall_KeepsEveryPromise(string name) => Filter switch
    {
        null => RunAsync(name, _ => true, MatrixSample.SizeFor(name)),
        "all" => RunAsync(name, _ => true),
        _ => RunAsync(name, cell => Regex.IsMatch($"{name}: {cell}", Filter)),
    };

    /// <summary>
    /// A run may not make the call that its cell names. Such a cell has not passed: a sample draws another in its place,
    /// and a run of all cells is reported as skipped.
    /// </summary>
    private async Task RunAsync(string name, Func<Perturbation, bool> filter, int? sampleSize = null)
    {
        var scenario = Scenario.Named(name);
        var recorded = await labs.RunAsync(scenario, null);
        if (scenario.Command is { } command)
        {
            Assert.Contains(command, recorded.Calls.Keys.Select(call => call.Purpose));
        }

        var cells = MatrixSample.Order(
            from call in recorded.Calls
            from cell in Perturbation.At(call.Key, call.Value)
            where scenario.Includes(cell) && filter(cell) && !(cell.HasPeer && recorded.CallsOfTimeLimit.Contains(cell.Call))
            select cell);
        var wanted = Math.Min(sampleSize ?? cells.Length, cells.Length);
        var (pending, unreached) = (new ConcurrentQueue<Perturbation>(cells), new ConcurrentQueue<Perturbation>());
        var failures = new ConcurrentQueue<string>();
        var passed = 0;

        await Parallel.ForAsync(0, wanted, new ParallelOptions { MaxDegreeOfParallelism = ParallelLabs }, (_, _) => RunNextAsync());

        labs.Count(passed, unreached.Count);
        var summary = $"{name}, seed {MatrixSample.Seed}: {passed} of {cells.Length} cells passed. Not reached: [{string.Join("; ", unreached)}]";
        output.WriteLine(summary);
        Assert.True(failures.IsEmpty, $"{summary}\n{string.Join('\n', failures)}");
        // Only a pattern in DEMOAPP_MATRIX may leave a scenario without a cell.
        Assert.True(passed > 0 || (wanted == 0 && Filter is not (null or "all")), summary);
        Assert.SkipWhen(passed < wanted, summary);

        async ValueTask RunNextAsync()
        {
            while (pending.TryDequeue(out var cell))
            {
                try
                {
                    if ((await labs.RunAsync(scenario, cell)).HasStruck)
                    {
                        Interlocked.Increment(ref passed);
                        return;
                    }

                    unreached.Enqueue(cell);
                }
                catch (Exception e)
                {
                    failures.Enqueue($"{name}: {cell}\n    {e.Message}");
                    return;
                }
            }
        }
    }

    /// <summary>Reuses the labs of runs that have passed. A run that fails leaves its lab in an unknown state.</summary>
    public sealed class LabPool : IAsyncDisposable
    {
        private readonly ConcurrentBag<TestLab> idle = [];
        private (int Passed, int Unreached) total;

        internal void Count(int passed, int unreached) => total = (total.Passed + passed, total.Unreached + unreached);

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
            // test.sh repeats this line, because the runner shows no output of tests that pass.
            System.Console.WriteLine($"Failure matrix, seed {MatrixSample.Seed}: {total.Passed} cells passed, {total.Unreached} not reached");
            foreach (var lab in idle)
            {
                await lab.DisposeAsync();
            }
        }
    }
}
