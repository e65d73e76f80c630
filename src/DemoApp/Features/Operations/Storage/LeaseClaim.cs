using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Storage;

/// <summary>The Leases of one operation. <see cref="LeaseManager"/> renews them until the claim is disposed.</summary>
internal sealed class LeaseClaim(string operation, ImmutableArray<string> names) : IAsyncDisposable
{
    private readonly TaskCompletionSource<string> lost = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public ImmutableArray<LeaseHold> Holds { get; } = [.. names.Select(name => new LeaseHold(name, operation))];

    /// <summary>Completes with the operation for which another replica has taken one of the Leases.</summary>
    public Task<string> Lost => lost.Task;

    /// <summary>Why the Leases could not be taken at first; null if they were, or if the home cluster was known to be down.</summary>
    public ApiAnswerException? Error { get; set; }

    public void SetLost(string rival) => lost.TrySetResult(rival);

    /// <summary>Releases one Lease early, if the claim has it.</summary>
    public Task ReleaseAsync(string name) => Task.WhenAll(Holds.Where(hold => hold.Name == name).Select(hold => hold.EndAsync()));

    public async ValueTask DisposeAsync() => await Task.WhenAll(Holds.Select(hold => hold.EndAsync()));
}

/// <summary>One Lease of a claim.</summary>
internal sealed record LeaseHold(string Name, string Operation)
{
    public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The loop that renews the Lease, and releases it at the end.</summary>
    public Task Renewal { get; set; } = Task.CompletedTask;

    /// <summary>Whether a write was sent, whatever became of it.</summary>
    public bool MayBeHeld { get; set; }

    /// <summary>Whether a write was confirmed.</summary>
    public bool WasHeld { get; set; }

    public Task EndAsync()
    {
        Ended.TrySetResult();
        return Renewal;
    }
}
