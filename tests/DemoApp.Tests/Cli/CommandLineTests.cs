using DemoApp.Cli;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class CommandLineTests
{
    private const string Commands =
        "Commands: test, check, drill, manifests, board, help, version. Without one, the demo starts. See --help.";

    [Theory]
    [InlineData("Demo", "--room")]
    [InlineData("Test", "test -- app")]
    [InlineData("Check", "check --context drill")]
    [InlineData("Check", "--context drill check")]
    [InlineData("Drill", "--Lab:Pace 2 drill 3")]
    [InlineData("Board", "board check")]
    public async Task Command_CallsItsHandler_AndReturnsItsExitCode(string handler, string line)
    {
        var run = await CommandRun.RunAsync(AppFolders.Find(AppContext.BaseDirectory), line.Split(' '), handlersExitCode: 7);

        Assert.Equal((handler, 7), (run.Handler, run.ExitCode));
    }

    [Theory]
    [InlineData("drill", null, false)]
    [InlineData("drill --Lab:Pace 2 3", 3, false)]
    [InlineData("--list drill", null, true)]
    public async Task Drill_GetsItsNumberOrTheList(string line, int? incident, bool isList) =>
        Assert.Equal(new DrillOptions(incident, isList), (await CommandRun.RunAsync(line.Split(' '))).Drill);

    [Theory]
    [InlineData]
    [InlineData("--Urls=http://localhost:5000")]
    [InlineData("--Urls", "http://localhost:5000")]
    [InlineData("--Lab:Kubeconfig", "/tmp/kind")]
    [InlineData("--Lab:DataDirectory", "manifests", "--Lab:Pace=2")]
    [InlineData("--Presenter:Passcode", "@not-a-file")]
    [InlineData("--clusters:7:shopurl=x", "--ForwardedHeaders:KnownProxies:1=::1")]
    [InlineData("--https_port=443", "--environment", "Development", "--Kestrel:Endpoints:Web:Url=x", "--Logging:LogLevel:Default=Debug")]
    [InlineData("--Lab:DataDirectory=/var/lib/demoapp")]
    [InlineData("--OTEL_EXPORTER_OTLP_PROTOCOL=grpc")]
    public async Task Start_WithSettingsInAnyForm_HandsThemOn(params string[] words)
    {
        var run = await CommandRun.RunAsync(words);

        Assert.Equal(ToConfiguration(words), ToConfiguration(run.Start!.Settings));
        Assert.False(run.Start.Room);
        Assert.Empty(run.Errors);
    }

    [Theory]
    [InlineData("--Lab:Reset=true", "--Lab:Reset")]
    [InlineData("--story:hidden=true --Lab:Pace=2", "--story:hidden", "--Lab:Pace=2")]
    [InlineData("--Lab:Reset=true", "--Lab:Reset", "--room")]
    [InlineData("--Lab:Reset=false", "--Lab:Reset", "false")]
    [InlineData("--Lab:Reset=no", "--Lab:Reset", "no")]
    public async Task Flag_IsTrue_UnlessAValueFollows(string settings, params string[] words)
    {
        var run = await CommandRun.RunAsync(words);

        Assert.Equal(settings, string.Join(' ', run.Start!.Settings));
        Assert.Empty(run.Errors);
    }

    [Theory]
    [InlineData(true, "help")]
    [InlineData(true, "-h")]
    [InlineData(true, "strat", "--rom", "-?")]
    [InlineData(true, "--Urls", "/?")]
    [InlineData(false, "--version")]
    [InlineData(false, "--room", "--version", "--Lab:Pace=2")]
    [InlineData(false, "version")]
    public async Task HelpOrVersion_IsPrinted_AndNothingStarts(bool isHelp, params string[] words)
    {
        var run = await CommandRun.RunAsync(words);

        Assert.Equal((0, null), (run.ExitCode, run.Start));
        Assert.StartsWith("DemoApp ", run.Output, StringComparison.Ordinal);
        Assert.Equal(isHelp, run.Output.Contains("--room", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData($"'strat' is not a command. {Commands}", "strat")]
    [InlineData($"'strat' is not a command. {Commands}", "strat", "version")]
    [InlineData($"'true' is not a command. {Commands}", "--room", "true")]
    [InlineData("--forse is neither an option nor a setting. Did you mean --force?", "manifests", "--forse")]
    [InlineData($"'[suggest]' is not a command. {Commands}", "[suggest]")]
    [InlineData("--force only works with the manifests command.", "--version", "--force")]
    [InlineData("manifests takes one folder and no settings. See demoapp help manifests.", "manifests", "a", "b")]
    [InlineData("manifests takes one folder and no settings. See demoapp help manifests.", "manifests", "--Lab:Pace=2")]
    [InlineData("manifests takes one folder and no settings. See demoapp help manifests.", "--port=1", "manifests", "--room")]
    [InlineData("board takes only --port and one --context. See demoapp help board.", "board", "--room")]
    [InlineData("--version does not work with the drill command.", "drill", "--version")]
    [InlineData("drill takes the number of a drill, or --list. Write: demoapp drill [N | --list]", "drill", "3", "--list")]
    [InlineData("Unrecognized command or argument 'east'.", "check", "east")]
    [InlineData($"'demoapp' is not a command. {Commands}", "demoapp")]
    public async Task Command_WithAnError_FailsWithOneLine(string message, params string[] words)
    {
        var run = await CommandRun.RunAsync(words);

        Assert.Equal((1, "", null), (run.ExitCode, run.Output, run.Start));
        Assert.Equal([message], run.Errors);
    }

    [Theory]
    [InlineData("--rom is neither an option nor a setting. Did you mean --room?", "--rom")]
    [InlineData("--hlep is neither an option nor a setting. Did you mean --help?", "--hlep")]
    [InlineData("--Lab:Rest is neither an option nor a setting. Did you mean --Lab:Reset?", "--Lab:Rest")]
    [InlineData("--Lab:Pace has no value. Write --Lab:Pace=VALUE.", "--Lab:Pace", "--Urls=http://127.0.0.1:0")]
    [InlineData("-p is neither an option nor a setting. See demoapp --help.", "-p=80")]
    [InlineData("Lab:Pace is neither an option nor a setting. Did you mean --Lab:Pace?", "Lab:Pace=2", "--Lab:Reset")]
    [InlineData("/Lab:Pace is neither an option nor a setting. Did you mean --Lab:Pace?", "check", "/Lab:Pace=2")]
    [InlineData("--contxt is neither an option nor a setting. Did you mean --context?", "--contxt", "prod")]
    [InlineData("--namespce is neither an option nor a setting. Did you mean --namespace?", "check", "--context=a", "--namespce", "b")]
    [InlineData("--pascode is neither an option nor a setting. Did you mean --passcode?", "drill", "--pascode=secret")]
    [InlineData("--Lab:Pase is neither an option nor a setting. Did you mean --Lab:Pace?", "--Lab:Pase=2", "--Lab:Reset")]
    [InlineData("--pace is neither an option nor a setting. Did you mean --Lab:Pace?", "version", "--pace=2")]
    [InlineData("--Clusters:1:Nme is neither an option nor a setting. Did you mean --Clusters:1:Name?", "--Clusters:1:Nme=b")]
    [InlineData("--Loging:Console is neither an option nor a setting. Did you mean --Logging:Console?", "--Loging:Console=x")]
    [InlineData("--Weather:Today is neither an option nor a setting. See demoapp help settings.", "--Weather:Today", "fine")]
    [InlineData("--setting is neither an option nor a setting. See demoapp --help.", "--setting=--Lab:Rest=true")]
    [InlineData("--room takes no value.", "--room=false")]
    [InlineData("--force only works with the manifests command.", "--force")]
    public async Task Start_WithAnUnknownOption_NamesItAndStartsNothing(string message, params string[] words)
    {
        var run = await CommandRun.RunAsync(words);

        Assert.Equal((1, null), (run.ExitCode, run.Start));
        Assert.Equal([message], run.Errors);
    }

    private static KeyValuePair<string, string?>[] ToConfiguration(IEnumerable<string> settings) =>
        [.. new ConfigurationBuilder().AddCommandLine([.. settings]).Build().AsEnumerable()];
}
