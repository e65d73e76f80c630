using DemoApp.Lab.KubeApi.Store;
using Xunit;
using static DemoApp.Lab.Tests.KubeApi.Journals.StoredMaps;

namespace DemoApp.Lab.Tests.KubeApi.Journals;

public sealed class JournalTests : IDisposable
{
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("demoapp-journal-");

    private string Path => System.IO.Path.Combine(directory.FullName, "kubernetes.jsonl");

    public void Dispose() => directory.Delete(true);

    [Fact]
    public void Store_OpenedAgain_HasItsObjectsAndGoesOnCounting()
    {
        long version;
        using (var store = new ObjectStore(path: Path))
        {
            store.Create(Maps, Map("a", "1"));
            store.Create(Maps, Map("b", "1"));
            store.Update(Maps, "redis", "a", o => Changed(o, "2"));
            store.Update(Maps, "redis", "b", _ => null);
            version = store.Version;
        }

        using var again = new ObjectStore(path: Path);
        Assert.Equal("2", again.Find(Maps, "redis", "a")!.FieldText("data.k"));
        Assert.Null(again.Find(Maps, "redis", "b"));
        Assert.Equal(version, again.Version);
        Assert.True(again.Create(Maps, Map("c", "1")).ResourceVersion() > version);
    }

    [Fact]
    public void Store_OpenedAgain_RefusesToWatchWhatItNoLongerKnows()
    {
        using (var store = new ObjectStore(path: Path))
        {
            store.Create(Maps, Map("a", "1"));
            store.Update(Maps, "redis", "a", o => Changed(o, "2"));
        }

        using var again = new ObjectStore(path: Path);
        Assert.Equal(410, Assert.Throws<ApiError>(() => again.Subscribe(Maps, "redis", 1, out _, out _)).Code);
    }

    [Fact]
    public void Line_CutOffByACrash_IsLeftOut()
    {
        using (var store = new ObjectStore(path: Path))
        {
            store.Create(Maps, Map("a", "1"));
        }
        File.AppendAllText(Path, """{"v":9,"t":"/configmaps","k":"redis/x","o":{"metad""");

        using var again = new ObjectStore(path: Path);
        Assert.NotNull(again.Find(Maps, "redis", "a"));
        Assert.Null(again.Find(Maps, "redis", "x"));
        again.Create(Maps, Map("y", "1"));
    }

    [Fact]
    public void Line_WithoutItsEnd_IsKept()
    {
        using (var store = new ObjectStore(path: Path))
        {
            store.Create(Maps, Map("a", "1"));
        }
        using (var file = new FileStream(Path, FileMode.Open))
        {
            file.SetLength(file.Length - 1);
        }

        using (var edited = new ObjectStore(path: Path))
        {
            edited.Create(Maps, Map("b", "1"));
        }
        using var again = new ObjectStore(path: Path);
        Assert.NotNull(again.Find(Maps, "redis", "a"));
        Assert.NotNull(again.Find(Maps, "redis", "b"));
    }

    [Fact]
    [CiTier]
    public void Journal_OfManyChangesOfOneObject_StaysShort()
    {
        var (changes, maxLength) = (0, 0L);
        using (var store = new ObjectStore(path: Path))
        {
            store.Create(Maps, Map("a", "0"));
            // The rewrite runs in the background, so on a busy machine it may take more changes until it has caught up.
            while (changes < 100_000 || (changes < 2_000_000 && new FileInfo(Path).Length > maxLength))
            {
                changes++;
                store.Update(Maps, "redis", "a", o => Changed(o, $"{changes}"));
                maxLength = changes == 1000 ? 50 * new FileInfo(Path).Length : maxLength;
            }
        }

        Assert.InRange(File.ReadLines(Path).Count(), 1, 60_000);
        using var again = new ObjectStore(path: Path);
        Assert.Equal($"{changes}", again.Find(Maps, "redis", "a")!.FieldText("data.k"));
    }

    [Fact]
    public async Task Journal_OfALargeObjectThatChangesOften_IsRewritten()
    {
        var text = new string('x', 1 << 20);
        using var store = new ObjectStore(path: Path);
        store.Create(Maps, Map("large", text));

        for (var i = 0; i < 20; i++)
        {
            store.Update(Maps, "redis", "large", map => Changed(map, $"{i}{text}"));
        }

        await Until.SeenAsync("a short journal", () => new FileInfo(Path).Length, length => length < 10 << 20);
    }

    [Fact]
    [FullTier("It writes thousands of objects to disk.")]
    public void Journal_OfManyObjects_IsRewrittenInProportionAndLosesNone()
    {
        const int count = 50_000;
        var (length, rewrites) = (0L, 0);
        using (var store = new ObjectStore(path: Path))
        {
            for (var i = 0; i < count; i++)
            {
                store.Create(Maps, Map($"m{i}", "1"));
                if (i % 3 == 0)
                {
                    store.Update(Maps, "redis", $"m{i / 2}", _ => null);
                }
                CountRewrites();
            }

            // The rewrite runs in the background, and on a busy machine it may outlast the writes.
            SpinWait.SpinUntil(() => CountRewrites() > 0, TimeSpan.FromMinutes(1));
        }

        // After 20,000 lines, and after as many again and what that left.
        Assert.InRange(rewrites, 1, 2);
        using var again = new ObjectStore(path: Path);
        var gone = Enumerable.Range(0, count).Where(i => i % 3 == 0).Select(i => i / 2).ToHashSet();
        Assert.Equal(
            Enumerable.Range(0, count).Where(i => !gone.Contains(i)).Select(i => $"m{i}").Order(StringComparer.Ordinal),
            again.List(Maps, "").Items.Select(map => map.Name()));

        int CountRewrites()
        {
            var now = new FileInfo(Path).Length;
            (rewrites, length) = (rewrites + (now < length ? 1 : 0), now);
            return rewrites;
        }
    }
}
