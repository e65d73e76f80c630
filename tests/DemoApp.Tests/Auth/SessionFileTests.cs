using DemoApp.Auth.Keys;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class SessionFileTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-tests-").FullName;
    private readonly FakeTimeProvider clock = new();

    private string FilePath => Path.Combine(folder, SessionFile.Name);

    [Fact]
    public void Reset_WithAFileOfAnotherProgram_LeavesIt()
    {
        File.WriteAllText(FilePath, """["my sessions"]""");

        _ = new SessionFile(FilePath, reset: true, clock, NullLogger.Instance);

        Assert.Equal("""["my sessions"]""", File.ReadAllText(FilePath));
    }

    [Fact]
    public void File_OpenedAgain_HoldsTheSecretAndTheSignOutsThatStillCount()
    {
        var first = Open();
        first.SignOut("short", clock.GetUtcNow().AddHours(1));
        clock.Advance(TimeSpan.FromHours(2));
        first.SignOut("long", clock.GetUtcNow().AddHours(1));

        var second = Open();
        Assert.Equal(first.Secret, second.Secret);
        Assert.Equal(["long"], second.SignedOut.Keys);
        Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(FilePath) == (UnixFileMode.UserRead | UnixFileMode.UserWrite));
    }

    [Fact]
    public void File_OfVersion1_OpensWhole()
    {
        File.WriteAllText(FilePath, """{"format":1,"secret":"a\u002Bb","signedOut":{"Ab":"2030-01-02T03:04:05.5+00:00"}}""");

        var file = Open();
        Assert.Equal("a+b", file.Secret);
        Assert.Equal(new DateTimeOffset(2030, 1, 2, 3, 4, 5, 500, TimeSpan.Zero), file.SignedOut["Ab"]);
    }

    [Fact]
    public void File_OfANewerVersion_IsLeftAsItIs()
    {
        const string newer = """{"format":2,"keys":["of another kind"]}""";
        File.WriteAllText(FilePath, newer);

        var file = Open();
        file.SignOut("somebody", clock.GetUtcNow().AddHours(1));

        Assert.NotEmpty(file.Secret);
        Assert.Equal(newer, File.ReadAllText(FilePath));
    }

    [Theory]
    [InlineData("")]
    [InlineData("half a fi")]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{"format":1,"secret":7,"signedOut":{}}""")]
    [InlineData("""{"format":1,"secret":"s","signedOut":null}""")]
    [InlineData("""{"format":1,"secret":"s","signedOut":{"a":"soon"}}""")]
    public void File_ThatIsDamaged_IsLeftAsItIs(string text)
    {
        File.WriteAllText(FilePath, text);

        var file = Open();
        file.SignOut("somebody", clock.GetUtcNow().AddHours(1));

        Assert.Equal(["somebody"], file.SignedOut.Keys);
        Assert.Equal(text, File.ReadAllText(FilePath));
    }

    [Fact]
    public void File_ThatCannotBeWritten_IsWrittenOnceItCan()
    {
        // A folder in its place: also root, who may write anywhere, cannot.
        Directory.CreateDirectory(FilePath);
        var file = Open();
        Assert.False(file.Save());

        Directory.Delete(FilePath);
        Assert.True(file.Save());
        Assert.Equal(file.Secret, Open().Secret);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private SessionFile Open() => new(FilePath, reset: false, clock, NullLogger.Instance);
}
