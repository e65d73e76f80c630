using System.Runtime.InteropServices;
using DemoApp.Cli;

namespace DemoApp.Features.LabAdmin.NewLab;

/// <summary>Runs one application after the other in this process, for as long as each ends by asking for a new lab.</summary>
internal sealed class NewLabLoop
{
    private volatile KeptAccess? forNext;
    private volatile bool isSignalled;

    /// <summary>What the previous application has left to the current one. Null in the first.</summary>
    public KeptAccess? Kept { get; private set; }

    /// <param name="serve">Builds an application, runs it until it stops, disposes it, and returns its exit code.</param>
    /// <returns>The exit code of the last application.</returns>
    public static async Task<int> RunAsync(StartOptions start, Func<StartOptions, NewLabLoop, Task<int>> serve)
    {
        var loop = new NewLabLoop();
        // A host that is already stopping swallows these signals, and the program would then start again.
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => loop.isSignalled = true);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => loop.isSignalled = true);
        using var quit = PosixSignalRegistration.Create(PosixSignal.SIGQUIT, _ => loop.isSignalled = true);
        var options = start;
        var exitCode = await serve(options, loop);
        while (!loop.isSignalled && loop.forNext is { } kept)
        {
            System.Console.WriteLine("  Deleting the lab, and starting a new one.");
            (loop.Kept, loop.forNext) = (kept, null);
            // Lab:Reset would delete the certificates and the sessions again.
            options = options with { Settings = [.. options.Settings, "--Lab:Reset=false", .. kept.Settings] };
            exitCode = await serve(options, loop);
        }
        return exitCode;
    }

    /// <summary>Makes another application follow, once the current one has stopped.</summary>
    public void Continue(KeptAccess kept) => forNext = kept;
}
