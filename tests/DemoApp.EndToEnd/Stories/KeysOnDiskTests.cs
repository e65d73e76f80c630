using System.Text;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>What was written before the break is on disk while the cluster is down, and back after the repair.</summary>
[Collection(Labs.Clients)]
public sealed class KeysOnDiskTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Keys_WrittenBeforeTheBreak_AreInTheSnapshotAndComeBack()
    {
        var value = $"kept-{Guid.NewGuid():N}";
        Assert.Equal("OK", (await Lab.RedisAsync(0, "SET", "before-the-break", value)).Output.Trim());
        Assert.Equal("7", (await Lab.RedisAsync(0, "INCRBY", "counted-before", "7")).Output.Trim());

        (await Lab.BreakByKubectlAsync()).Succeeded();
        await Lab.RecRunsAgainAsync();
        var files = FilesWith(Path.Combine(Lab.DataDirectory, "clusters", "demo-clustera"), value);
        Assert.Contains(files, file => file.Contains("snapshot", StringComparison.OrdinalIgnoreCase));

        await Lab.RecoverDatabaseAsync();
        await Lab.StatusBecomesAsync("/", 200);
        Assert.Equal(value, (await Lab.RedisAsync(0, "GET", "before-the-break")).Output.Trim());
        Assert.Equal("7", (await Lab.RedisAsync(0, "GET", "counted-before")).Output.Trim());
    }

    private static string[] FilesWith(string folder, string text)
    {
        var bytes = Encoding.ASCII.GetBytes(text);
        return [.. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Where(file => Holds(file, bytes))];
    }

    private static bool Holds(string file, byte[] bytes)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var content = new MemoryStream();
        stream.CopyTo(content);
        return content.GetBuffer().AsSpan(0, (int)content.Length).IndexOf(bytes) >= 0;
    }
}
