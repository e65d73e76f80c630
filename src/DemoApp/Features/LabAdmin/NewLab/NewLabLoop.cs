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

    /// <param name="serve">Builds an application, runs it until it stops, and disposes it.</param>
    public static async Task RunAsync(StartOptions start, Func<StartOptions, NewLabLoop, Task> serve)
    {
        var loop = new NewLabLoop();
        // A host that is already stopping swallows these signals, and the program would then start again.
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => loop.isSignalled = true);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => loop.isSignalled = true);
        using var quit = PosixSignalRegistration.Create(PosixSignal.SIGQUIT, _ => loop.isSignalled = true);
        var options = start;
        while (await loop.ServeAsync(options, serve) is { } kept)
        {
            System.Console.WriteLine("  Deleting the lab, and starting a new one.");
            // Lab:Reset would delete the certificates and the sessions again.
            options = options with { Drill = null, Settings = [.. options.Settings, "--Lab:Reset=false", .. kept.Settings] };
        }
    }

    /// <summary>Makes another application follow, once the current one has stopped.</summary>
    public void Continue(KeptAccess kept) => forNext = kept;

    /// <returns>Null if the program ends.</returns>
    private async Task<KeptAccess?> ServeAsync(StartOptions options, Func<StartOptions, NewLabLoop, Task> serve)
    {
        (Kept, forNext) = (forNext, null);
        try
        {
            await serve(options, this);
        }
        catch (OperationCanceledException) when (forNext is not null)
        {
            // The request came while the host was still starting.
        }

        return isSignalled ? null : forNext;
    }
}
