using Xunit;

namespace DemoApp.Tests.Running;

public sealed class ApprovedTests
{
    [Theory]
    [InlineData("row\r\n  a\r\n", "row\n  a\n")]
    [InlineData("row\n  a\n", "row\r\n  a")]
    public void Diff_OfOtherLineEndings_IsEmpty(string committed, string actual) => Assert.Empty(Approved.Diff(committed, actual));

    [Fact]
    public void Diff_OfRowsWithTheSameLines_NamesTheRowOfEachChange()
    {
        var diff = Approved.Diff("first\n  a\n  b\nsecond\n  a\n  b\n", "first\n  b\nsecond\n  a\n  c\n  d\n");

        Assert.Equal(["@@ line 2 @@ first", "-   a", "@@ line 6 @@ second", "-   b", "+   c", "+   d"], diff);
    }

    [Fact]
    public void Diff_OfAnotherOrder_ShowsTheMovedLine() =>
        Assert.Equal(["@@ line 1 @@", "- a", "@@ line 3 @@ b", "+ a"], Approved.Diff("a\nb", "b\na"));
}
