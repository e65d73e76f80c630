namespace DemoApp.EndToEnd.Running;

/// <summary>Where a <see cref="DemoProgram"/> runs. Disposing stops it.</summary>
internal interface IProgramHost : IAsyncDisposable
{
    /// <summary>The banner and the log so far.</summary>
    string Output { get; }

    /// <summary>Completes with the exit code.</summary>
    Task<int> Exit { get; }

    /// <summary>Begins the shutdown, as Ctrl-C does.</summary>
    Task InterruptAsync();
}
