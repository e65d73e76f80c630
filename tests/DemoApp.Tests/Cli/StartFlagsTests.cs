using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class StartFlagsTests
{
    [Theory]
    [InlineData("--context a --context=arn:aws:eks:eu:1:cluster/b", "1:Context", "arn:aws:eks:eu:1:cluster/b")]
    [InlineData("check --context drill", "0:Context", "drill")]
    [InlineData("--namespace shop --context a --context b", "1:Namespace", "shop")]
    [InlineData("--Clusters:0:Namespace=own --context a --namespace shop", "0:Namespace", "own")]
    [InlineData("--redis redis://:a=b@host,ssl=true", "0:Testdb", "redis://:a=b@host,ssl=true")]
    public async Task Flag_BecomesASetting(string line, string key, string value)
    {
        var start = (await CommandRun.RunAsync(line.Split(' '))).Start!;

        Assert.Equal(value, new ConfigurationBuilder().AddCommandLine([.. start.Settings]).Build()[$"Clusters:{key}"]);
    }

    [Theory]
    [InlineData("--port 9000", "Urls", "http://localhost:9000")]
    [InlineData("drill 3 --Port=0", "Urls", "http://127.0.0.1:0")]
    [InlineData("--Urls=http://*:80 --port 9000", "Urls", "http://*:80")]
    [InlineData("--passcode manifests --room", "Presenter:Passcode", "manifests")]
    [InlineData("--passcode=-a=b-c-d", "Presenter:Passcode", "-a=b-c-d")]
    [InlineData("--team drill", "Workshop:Team", "drill")]
    public async Task PortPasscodeOrTeam_BecomesASetting(string line, string key, string value)
    {
        var start = (await CommandRun.RunAsync(line.Split(' '))).Start!;

        Assert.Equal(value, new ConfigurationBuilder().AddCommandLine([.. start.Settings]).Build()[key]);
    }

    [Theory]
    [InlineData("redis-cli -u redis://:secret@host")]
    [InlineData("redis-cli -u redis://:secret@host?db=1")]
    public async Task PastedCommand_WithoutItsFlag_IsNotRepeated(string word) =>
        Assert.StartsWith("A URL needs its flag", Assert.Single((await CommandRun.RunAsync(word)).Errors), StringComparison.Ordinal);

    [Theory]
    [InlineData("redis://:secret@host?db=1", "A URL needs its flag")]
    [InlineData("--port 70000", "--port is '70000'")]
    [InlineData("--port localhost:80", "use --Urls")]
    [InlineData("--passcode", "--passcode has no value")]
    [InlineData("--context", "--context has no value")]
    [InlineData("--redis --room", "--redis has no value")]
    [InlineData("--context a --context a", "is given twice")]
    [InlineData("--context a --redis host:1", "excludes --context")]
    [InlineData("check --namespace shop", "only works with --context")]
    public async Task Mistake_StartsNothing(string line, string error)
    {
        var run = await CommandRun.RunAsync(line.Split(' '));

        Assert.Equal((1, null), (run.ExitCode, run.Start));
        Assert.Contains(error, Assert.Single(run.Errors), StringComparison.Ordinal);
    }
}
