using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Each line has the commands of one connection, a second apart. Redis refuses AUTH.</summary>
public sealed class MismatchTests
{
    private static readonly TimeSpan Now = TimeSpan.FromSeconds(3);

    [Theory]
    [InlineData("AUTH", true)]
    [InlineData("AUTH CLIENT", true)]
    [InlineData("AUTH INFO", false)]
    [InlineData("CLIENT", false)]
    public void Password_IsExplained_UnlessTheClientGoesOnWithoutIt(string line, bool isExplained) =>
        Assert.Equal(isExplained, Mismatches.FindUnexpectedPassword(Send(line), new(["app"]), Now) is not null);

    [Theory]
    [InlineData("SENTINEL", "orders", "Add --master-name orders.$")]
    [InlineData("SENTINEL SENTINEL SENTINEL", null, "add --master-name NAME.$")]
    [InlineData("SENTINEL SENTINEL SENTINEL", "mymaster", "^$")]
    [InlineData("SENTINEL", null, "^$")]
    [InlineData("SENTINEL ROLE SENTINEL", null, "^$")]
    public void MasterName_IsExplained_IfTheClientGetsToNoMaster(string line, string? requested, string message) =>
        Assert.Matches(message, Mismatches.FindOtherMaster(Send(line), new(["app"]), requested, Now) ?? "");

    [Fact]
    public void MasterName_IsNotBlamed_ForSlowHandshakes()
    {
        var handshakes = Send("SENTINEL SENTINEL SENTINEL").Select((exchange, i) => exchange with { Connection = i });

        Assert.Null(Mismatches.FindOtherMaster([.. handshakes], new(["app"]), null, Now));
    }

    private static List<Exchange> Send(string line) =>
    [
        .. line.Split(' ').Select((command, i) => new Exchange(new(ActivityKind.Housekeeping, command, ""), 0, 1, TimeSpan.FromSeconds(i))
        {
            RepliedAt = TimeSpan.FromSeconds(i),
            Node = command is "SENTINEL" ? Exchange.SentinelNode : 0,
            Error = command is "AUTH" ? "ERR AUTH <password> called without any password configured for the default user." : null,
        }),
    ];
}
