using DemoApp.Lab.Controllers.Watching;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Lab.Tests.Controllers.Watching;

public sealed class ReconcileLoopTests
{
    [Fact]
    public async Task Loop_ThatIsDueAgainAtOnce_EndsAllTheSame()
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var loop = new ReconcileLoop("busy", TimeProvider.System, NullLogger<ReconcileLoop>.Instance);
        var rounds = 0;

        // On a thread of its own: a loop that did not end would never give this one back.
        var running = Task.Run(() => loop.RunAsync([], _ =>
        {
            if (++rounds == 3)
            {
                stop.Cancel();
            }
            loop.Wake();
            return Task.CompletedTask;
        }, stop.Token), CancellationToken.None);

        await running.WaitAsync(Until.Timeout, TestContext.Current.CancellationToken);
        Assert.Equal(3, rounds);
    }
}
