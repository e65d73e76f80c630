using System.Net;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>One program for many tests.</summary>
public class SharedLab : IAsyncLifetime
{
    private static int count;
    private readonly string name = $"Shared lab {Interlocked.Increment(ref count)}";
    private Browsers? browsers;

    internal DemoProgram Program { get; private set; } = null!;

    protected virtual string[] Settings => [];

    private protected virtual DemoProgram.Starter Start => DemoProgram.Host;

    public virtual async ValueTask InitializeAsync() => Program = await Start("0.05", Settings).WhenHealthyAsync();

    public virtual async ValueTask DisposeAsync()
    {
        await (browsers?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (Program?.DisposeAsync() ?? ValueTask.CompletedTask);
        GC.SuppressFinalize(this);
    }

    /// <summary>Starts Chromium when the first test needs it.</summary>
    internal async Task<Browsers> BrowsersAsync() => browsers ??= await Browsers.StartAsync();

    internal Task ClosePagesAsync() => browsers?.ClosePagesAsync() ?? Task.CompletedTask;

    /// <summary>Fails the test at once if the lab could not be reset after an earlier one.</summary>
    internal void ThrowIfBroken() => FailedFixtures.ThrowIfFailed(name);

    /// <summary>Undoes what a test did. Its operations, events, reports and keys stay.</summary>
    internal Task ResetAsync() => FailedFixtures.GuardAsync(name, UndoTestAsync);

    private async Task UndoTestAsync()
    {
        await ClosePagesAsync();
        await Program.LiftStopAsync();

        // This program learns only a moment later that another replica's reset has ended.
        var begun = await Until.SeenAsync(
            "the reset to be accepted", () => Program.AskAsync(Requests.Reset), answer => answer.Status == HttpStatusCode.Accepted);
        var reset = await Program.EndedAsync(begun.Body.Id());
        Assert.True(reset.Status() == "succeeded", $"{reset}");
        await Program.HealthyAsync();
    }
}

/// <summary>A shared lab with a process of its own, which tests can pause and inspect.</summary>
public sealed class ProcessLab : SharedLab
{
    private protected override DemoProgram.Starter Start => DemoProgram.Launch;
}

/// <summary>Base of tests that share a lab. Each test finds it healthy, and it is reset after each.</summary>
public abstract class SharedLabTests(SharedLab shared) : IAsyncLifetime
{
    private protected DemoProgram Lab => shared.Program;

    public async ValueTask InitializeAsync()
    {
        shared.ThrowIfBroken();
        await PrepareAsync();
    }

    public virtual async ValueTask DisposeAsync()
    {
        await shared.ResetAsync();
        GC.SuppressFinalize(this);
    }

    protected virtual ValueTask PrepareAsync() => ValueTask.CompletedTask;

    private protected Task<Browsers> BrowsersAsync() => shared.BrowsersAsync();
}

/// <summary>The test collections that have one lab each. Tests of one collection run one after another.</summary>
public static class Labs
{
    /// <summary>For tests of the operations API.</summary>
    public const string Operations = "DemoApp.EndToEnd.Running.OperationsLab";

    /// <summary>For tests that use the lab with kubectl, redis-cli and client libraries.</summary>
    public const string Clients = "DemoApp.EndToEnd.Running.ClientsLab";

    /// <summary>For tests that start a second program, for which the lab's clusters are real ones.</summary>
    public const string Clusters = "DemoApp.EndToEnd.Running.ClustersLab";

    /// <summary>For tests that operate the console in a browser.</summary>
    public const string Console = "DemoApp.EndToEnd.Running.ConsoleLab";

    /// <summary>For tests that need the lab's process.</summary>
    public const string Process = "DemoApp.EndToEnd.Running.OwnProcessLab";
}

[StartsEarly]
[CollectionDefinition(Labs.Operations)]
public sealed class OperationsLab : ICollectionFixture<SharedLab>;

[StartsEarly]
[CollectionDefinition(Labs.Clients)]
public sealed class ClientsLab : ICollectionFixture<SharedLab>;

[StartsEarly(Minutes = 5)]
[CollectionDefinition(Labs.Clusters)]
public sealed class ClustersLab : ICollectionFixture<SharedLab>;

[StartsEarly]
[CollectionDefinition(Labs.Console)]
public sealed class ConsoleLab : ICollectionFixture<SharedLab>;

[CollectionDefinition(Labs.Process)]
public sealed class OwnProcessLab : ICollectionFixture<ProcessLab>;
