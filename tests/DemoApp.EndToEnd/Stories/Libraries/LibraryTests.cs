using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories.Libraries;

/// <summary>What applications use Redis through, unmodified: before, during and after a break.</summary>
[FullTier("It runs other people's libraries.")]
public sealed class LibraryTests(AnySlotsLab shared) : SharedLabTests(shared), IClassFixture<AnySlotsLab>
{
    private static readonly string[] Files = ["connect-redis.mjs", "rate-limit-redis.mjs", "redlock.mjs", "redis-py-lock.py", "celery-app.py", "sidekiq.rb"];

    [Fact]
    public async Task Libraries_ThroughABreak_FailWhileItLasts_AndWorkAgainAfterTheRepair()
    {
        await Tool.RequireAsync("/usr/bin/python3", "-c", "import celery, redis");
        await Tool.RequireAsync("ruby", "-e", "require 'sidekiq'");
        if (!Directory.Exists(Path.Combine(Repository.Root, "tests", "libraries", "node_modules", "redlock")))
        {
            MissingTool.Skip("redlock is not installed; run npm ci in tests/libraries");
        }
        var libraries = Files.Select(file => new Library(file, Lab.TestdbPorts[0])).ToList();
        try
        {
            await AllAsync(libraries, library => library.NextAsync(), "before");

            await Lab.DoAsync("""{"kind":"break","clusters":["demo-clustera"]}""");
            await AllAsync(libraries, library => library.TellAsync("broken"), "failed");

            await Lab.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
            await AllAsync(libraries, library => library.TellAsync("healed"), "after");
        }
        finally
        {
            foreach (var library in libraries)
            {
                await library.DisposeAsync();
            }
        }
    }

    private static async Task AllAsync(IEnumerable<Library> libraries, Func<Library, Task<string>> ask, string word)
    {
        var answers = await Task.WhenAll(libraries.Select(async library => (library.Name, Said: await ask(library))));
        Assert.All(answers, answer => Assert.True(answer.Said.StartsWith(word, StringComparison.Ordinal), $"{answer.Name}: {answer.Said}"));
    }
}
