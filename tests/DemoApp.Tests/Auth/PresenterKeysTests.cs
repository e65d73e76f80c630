using DemoApp.Auth;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class PresenterKeysTests
{
    private const string Passcode = "open-sesame-42";

    [Theory]
    [InlineData("open-sesame-4")]
    [InlineData("open-sesame-422")]
    [InlineData("Open-sesame-42")]
    [InlineData("open-sesame-42\0")]
    [InlineData("")]
    [InlineData(null)]
    public void Passcode_AlmostRight_IsWrong(string? given) => Assert.False(new PresenterKeys(new() { Passcode = Passcode }).IsPasscode(given));

    [Theory]
    [InlineData("1234567", 1)]
    [InlineData("12345678", 0)]
    public void Passcode_OfFewerThanEightCharacters_IsAnError(string passcode, int errors) =>
        Assert.Equal(errors, new PresenterOptions { Passcode = passcode }.FindErrors([]).Count());

    [Fact]
    public void Keys_OfTwoStarts_AreNotTheSame()
    {
        var (one, other) = (new PresenterKeys(new() { Passcode = Passcode }), new PresenterKeys(new() { Passcode = Passcode }));
        Assert.True(one.IsPasscode(Passcode));
        Assert.Equal(32, one.LinkToken!.Length);
        Assert.Null(other.MarkOf(one.LinkToken));
        Assert.Null(one.MarkOf(null));
        var mark = one.MarkOf(one.LinkToken)!;
        other.Use(mark);
        Assert.NotNull(other.LinkToken);
        one.Use(mark);
        Assert.Null(one.LinkToken);
    }
}
