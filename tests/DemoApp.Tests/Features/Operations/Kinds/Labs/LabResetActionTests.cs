using System.Collections.Immutable;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Labs;
using DemoApp.Features.Operations.Model;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds.Labs;

/// <summary>The first pass over the objects deletes a pod, and the reset ends early during the second.</summary>
[CiTier]
public sealed class LabResetActionTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string A = "demo-clustera", Id = "1", Deleted = $"Deleted the pod stray in {A}.";

    private readonly OperationLog log = new();

    [Fact]
    public async Task Reset_ThatThrows_NamesWhatItHasDeleted()
    {
        var report = await RunAsync(_ => throw new InvalidOperationException("no answer"));

        Assert.Equal($"Failed: an unexpected error [quoted: no answer]. {Deleted} Fix that, then reset again.", report);
    }

    [Fact]
    public async Task Reset_AtItsDeadline_NamesWhatItHasDeleted()
    {
        var report = await RunAsync(interruption => interruption.Cancel());

        Assert.Equal($"Failed: timed out. {Deleted} Fix that, then reset again.", report);
    }

    [Fact]
    public async Task Reset_ThatIsCancelled_NamesWhatItHasDeleted()
    {
        var report = await RunAsync(interruption =>
        {
            End(OperationStatus.Cancelled, "cancelled by anna");
            interruption.Cancel();
        });

        Assert.Equal($"Cancelled after 1 s. The cluster finishes what it has started. {Deleted}", report);
    }

    /// <summary>Runs the reset's last step, and ends the operation as the engine does.</summary>
    /// <returns>The operation's result.</returns>
    private async Task<string?> RunAsync(Action<CancellationTokenSource> secondPass)
    {
        var states = program.Services.GetRequiredService<ObservedStates>();
        var kind = ResetKind.Request.Kind;
        var world = states.Current with { Inventory = await kind.InspectAsync(states, TestContext.Current.CancellationToken) };
        var draft = ResetKind.Request.Draft(world);
        log.Begin(draft.Begin(Id, kind, "anna", undoes: null, world.Now));
        using var interruption = new CancellationTokenSource();
        await using var services = new ServiceCollection()
            .AddSingleton(log).AddSingleton(states).AddSingleton(TimeProvider.System).AddSingleton(new OperationOptions())
            .AddSingleton<IResettableLab>(new LabWithStrayPod(() => secondPass(interruption)))
            .BuildServiceProvider();
        var restore = draft.Steps[^1];
        var step = restore with { Act = (context, ct) => restore.Act!(context with { Services = services, Operation = Id }, ct) };
        var lanes = Lanes.Create([step], states, Report, TimeProvider.System);

        try
        {
            await lanes.RunAsync(interruption.Token);
            End(OperationStatus.Failed, "skipped after an earlier failure");
        }
        catch (OperationCanceledException)
        {
            End(OperationStatus.Failed, "timed out");
        }

        return log.Find(Id)!.Result;
    }

    private void Report(OperationStep step, StepStatus status, StepProgress progress) =>
        log.UpdateIfRunning(Id, operation => operation.WithProgress(operation.Steps.Length - 1, status, progress));

    private void End(OperationStatus status, string why) =>
        log.UpdateIfRunning(Id, operation => operation.End(status, why, operation.StartedAt, seconds: 1));

    private sealed class LabWithStrayPod(Action secondPass) : IResettableLab
    {
        private bool hasDeleted;

        public bool IsStarted => true;

        public CancellationToken NextOutsideWrite => CancellationToken.None;

        public ImmutableArray<string> FullClusters => [];

        public DrillRemains Drill => DrillRemains.None;

        public Task<LabPass> RestoreAsync(bool keepsOutage, bool freesMemory, CancellationToken ct)
        {
            if (hasDeleted)
            {
                secondPass();
                ct.ThrowIfCancellationRequested();
            }

            hasDeleted = true;
            var deletion = new LabChange(A, LabAction.Delete, "pods", "stray", "the pod stray", Detail: null, IsPartOfOutage: false);
            return Task.FromResult(new LabPass([deletion], Pending: "the pod stray", Unready: null));
        }

        public ImmutableArray<LabChange> Compare() => throw new NotSupportedException();

        public Task<string[]> FindBrokenKeysAsync(string cluster, CancellationToken ct) => throw new NotSupportedException();

        public Task<string[]> DeleteBrokenKeysAsync(string cluster, CancellationToken ct) => throw new NotSupportedException();

        public Task<MemoryFiller> FindFillerAsync(string cluster, CancellationToken ct) => throw new NotSupportedException();

        public Task<long?> DeleteOtherKeysAsync(string cluster, CancellationToken ct) => throw new NotSupportedException();
    }
}
