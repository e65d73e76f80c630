using Xunit;

namespace DemoApp.Tests.Running;

public sealed class SeededOrderTests
{
    /// <summary>The expected orders were computed with sha256sum, from texts such as "1 a".</summary>
    [Theory]
    [InlineData("abcde", 1, "cabed")]
    [InlineData("edcba", 1, "cabed")]
    [InlineData("abcde", -1, "debac")]
    [InlineData("abcde", 2, "adbce")]
    public void Order_DependsOnlyOnTheNamesAndTheSeed(string tests, int seed, string expected) =>
        Assert.Equal(expected, string.Concat(SeededOrder.Shuffle(tests, test => $"{test}", seed)));
}
