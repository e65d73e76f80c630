using DemoApp.Cli;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class ArgumentsTests
{
    /// <summary>Each way in which the configuration takes a setting from the command line.</summary>
    [Theory]
    [InlineData("--Urls=http://localhost:5000")]
    [InlineData("--Urls", "http://localhost:5000")]
    [InlineData("/Lab:Clusters=3")]
    [InlineData("Lab:Clusters=3")]
    [InlineData("--Lab:Kubeconfig", "/tmp/kind")]
    public void Start_WithSettings_HandsThemOn(params string[] words)
    {
        var line = Arguments.Read(words);

        Assert.Null(line.Command);
        Assert.Equal(words, line.Settings);
    }

    [Fact]
    public void Room_BesideASetting_TakesNoValueFromIt()
    {
        var line = Arguments.Read(["--room", "--Lab:Clusters=3"]);

        Assert.True(line.ToRoom);
        Assert.Equal(["--Lab:Clusters=3"], line.Settings);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("help", "help")]
    [InlineData("help", "manifests", "--help")]
    [InlineData("help", "-h")]
    [InlineData("version", "--version")]
    [InlineData("version", "version")]
    [InlineData("manifests", "manifests", "/tmp/a=b", "--force")]
    public void Command_OrItsOption_IsKnown(string? command, params string[] words) => Assert.Equal(command, Arguments.Read(words).Command);

    [Fact]
    public void Manifests_TakeAnyFolder()
    {
        var line = Arguments.Read(["manifests", "/tmp/a=b", "--force"]);

        Assert.Equal(["/tmp/a=b"], line.Operands);
        Assert.True(line.Force);
    }

    [Fact]
    public void UnknownCommand_EndsTheStart() => Assert.Equal(
        "'strat' is not a command. There are: manifests, help, version. Without one, the demo starts; --help tells more.",
        Assert.Single(Assert.Throws<OptionsValidationException>(() => Arguments.Read(["strat"])).Failures));

    [Fact]
    public void Manifests_WithAnUnknownOption_AreNotWritten() => Assert.Equal(
        "--forse is neither an option nor a setting. Did you mean --force?",
        Assert.Single(Assert.Throws<OptionsValidationException>(() => Arguments.Read(["manifests", "--forse"])).Failures));

    /// <summary>The first release started with them.</summary>
    [Theory]
    [InlineData("--rom is neither an option nor a setting. Did you mean --room?", "--rom")]
    [InlineData("--Lab:Rest is neither an option nor a setting. Did you mean --Lab:Reset?", "--Lab:Rest")]
    [InlineData("--Lab:Reset has no value. Write --Lab:Reset=VALUE.", "--Lab:Reset", "--Urls=http://127.0.0.1:0")]
    [InlineData("-p=80 is neither an option nor a setting. --help lists them all.", "-p=80")]
    [InlineData("--force belongs to the command manifests.", "--force")]
    public void OptionThatNothingTakes_IsIgnoredAndNamed(string sentence, params string[] words)
    {
        var line = Arguments.Read(words);

        Assert.Null(line.Command);
        Assert.Equal(sentence, Assert.Single(line.Ignored));
    }
}
