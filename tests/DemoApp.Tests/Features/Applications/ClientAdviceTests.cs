using DemoApp.Platform.Files;
using DemoApp.Tester.Clients;
using DemoApp.Tester.Verdicts;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

/// <summary>Keeps the advice, the docs and the clients that prove it from drifting apart.</summary>
public sealed class ClientAdviceTests
{
    [Fact]
    public void Advice_IsInTheDocs_InTheRowOfItsLibrary()
    {
        var lines = Read("docs/client-settings.md").Replace("`", "", StringComparison.Ordinal).Split('\n');
        Assert.All(ClientLibrary.All.Where(library => library.IsProved).Append(ClientLibrary.Unknown), library =>
        {
            var name = library == ClientLibrary.Unknown ? "any other" : library.Name;
            string[] cells = [name, library.Timeout, library.Reconnect, library.DeadConnections];
            Assert.Contains($"| {string.Join(" | ", cells)} |", lines);
        });
    }

    [Theory]
    [InlineData("SE.Redis", "tests/DemoApp.EndToEnd/Stories/Clients/DotNetClients.cs")]
    [InlineData("ioredis", "tests/libraries/advice/clients.mjs")]
    [InlineData("node-redis", "tests/libraries/advice/clients.mjs")]
    [InlineData("redis-py", "tests/libraries/advice/redis-py.py")]
    public void Advice_IsWhatTheRealClientRunsWith(string reported, string file)
    {
        var (library, code) = (ClientLibrary.Find(reported), Read(file));
        var settings = new[] { library.Timeout, library.Reconnect, library.DeadConnections }
            .SelectMany(advice => advice.Split([",", "(", ")", "{", "}", " with "], StringSplitOptions.TrimEntries));
        Assert.All(settings, setting => Assert.Contains(setting, code, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("BullMQ", "bullmq.mjs")]
    [InlineData("socket.io", "socket-io.mjs")]
    [InlineData("Celery", "celery_app.py")]
    [InlineData("Sidekiq", "sidekiq_app.rb")]
    [InlineData("RQ", "../queues/web.py")]
    public void FrameworkAdvice_IsInTheDocs_AndIsWhatTheRealFrameworkRunsWith(string name, string file)
    {
        var framework = Framework.All.Single(one => one.Name == name);
        string?[] advice = [framework.Timeout, framework.Reconnect, framework.DeadConnections];
        var lines = Read("docs/client-settings.md").Replace("`", "", StringComparison.Ordinal).Split('\n');

        Assert.Contains($"| {name} | {string.Join(" | ", advice.Select(setting => setting ?? "No setting is known."))} |", lines);
        Assert.All(advice.OfType<string>(), one =>
            Assert.Contains(one.Split(" for ")[0], Read($"tests/libraries/frameworks/{file}"), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("SE.Redis", "tests/DemoApp.Frameworks/OrdersService.cs")]
    [InlineData("ioredis", "tests/libraries/sentinel/clients.mjs")]
    [InlineData("node-redis", "tests/libraries/sentinel/clients.mjs")]
    [InlineData("redis-py", "tests/libraries/sentinel/redis_py.py")]
    public void SentinelAdvice_IsInTheDocs_AndIsWhatTheRealClientRunsWith(string reported, string file)
    {
        var settings = ClientLibrary.Find(reported).Sentinel!;
        string?[] advice = [settings.Timeout, settings.HungMaster, settings.HungSentinel, settings.Switchover];

        Assert.All(advice.OfType<string>().SelectMany(text => text.Split(" with ")), setting =>
        {
            Assert.Contains(setting, Read("docs/client-settings.md"), StringComparison.Ordinal);
            Assert.Contains(setting, Read(file), StringComparison.Ordinal);
        }, throwIfEmpty: true);
    }

    private static string Read(string file) =>
        File.ReadAllText(Path.Combine(AppFolders.Find(AppContext.BaseDirectory).Root, file)).ReplaceLineEndings("\n");
}
