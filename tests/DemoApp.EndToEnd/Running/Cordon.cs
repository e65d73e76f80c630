namespace DemoApp.EndToEnd.Running;

/// <summary>
/// Keeps new pods of the first cluster pending. A break then stays in its first phase, in which the page answers 500, however long
/// the test takes to look at it.
/// </summary>
internal sealed class Cordon : IAsyncDisposable
{
    private readonly DemoProgram lab;
    private bool isLifted;

    private Cordon(DemoProgram lab) => this.lab = lab;

    public static async Task<Cordon> CreateAsync(DemoProgram lab)
    {
        await RunAsync(lab, "cordon");
        return new(lab);
    }

    /// <summary>For a cordon that an earlier program left in the data directory.</summary>
    public static Task LiftAsync(DemoProgram lab) => RunAsync(lab, "uncordon");

    public async Task LiftAsync()
    {
        isLifted = true;
        await LiftAsync(lab);
    }

    public async ValueTask DisposeAsync()
    {
        if (!isLifted && !lab.HasExited)
        {
            await LiftAsync();
        }
    }

    private static async Task RunAsync(DemoProgram lab, string verb) =>
        (await lab.KubectlAsync(verb, "--selector", "kubernetes.io/hostname")).Succeeded();
}
