using Xunit;
using Xunit.Sdk;

namespace DemoApp.Tests.Running;

public sealed class UntilTests
{
    [Fact]
    public async Task Wait_ThatFails_ShowsTheItemsThatItSawLast()
    {
        int[] statuses = [200, 504];

        var failure = await Assert.ThrowsAsync<FailException>(
            () => Until.SeenAsync("both shops", () => ("pages", statuses), _ => false, TimeSpan.Zero));

        Assert.Equal("Not seen within 0 s: both shops. Last seen: (pages, [200, 504])", failure.Message);
    }

    [Fact]
    public async Task Task_ThatHangs_ShowsHowFarItCame()
    {
        var failure = await Assert.ThrowsAsync<FailException>(
            () => Until.EndedAsync("a message", new TaskCompletionSource<int>().Task, () => (1, 2), TimeSpan.Zero));

        Assert.Equal("Not seen within 0 s: a message. Last seen: (1, 2)", failure.Message);
    }
}
