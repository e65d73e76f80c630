using DemoApp.Features.Live;
using Xunit;

namespace DemoApp.Tests.Features.Live;

public sealed class FaultCaptionTests
{
    [Theory]
    [InlineData("other", "", "A network fault is active in a.")]
    [InlineData("linkCut", "b", "Replication between a and b is cut.")]
    [InlineData("linkCut", "b c", "Replication between a and its peers is cut.")]
    public void Caption_OfAnActiveFault_NamesWhatIsKnown(string kind, string peers, string start)
    {
        var fault = new FaultView("name", kind, null, [.. peers.Split(' ', StringSplitOptions.RemoveEmptyEntries)], "to", null);

        Assert.StartsWith(start, fault.WithCaption("a").Caption, StringComparison.Ordinal);
    }

    [Fact]
    public void Caption_OfAnEndedFault_SaysThatItsObjectExists()
    {
        var fault = new FaultView("name", "slow", null, [], "to", null) { Phase = FaultPhase.Ended };

        Assert.Equal("The network fault name in a is not active, but its object still exists.", fault.WithCaption("a").Caption);
    }
}
