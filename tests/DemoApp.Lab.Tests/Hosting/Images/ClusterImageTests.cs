using DemoApp.Lab.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting.Images;

[CiTier]
public sealed class ClusterImageTests : IDisposable
{
    private const string Rec = "demo-clustera";
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("demoapp-image-");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private string State => Path.Combine(directory.FullName, ".lab", "clusters", Rec, "kubernetes.jsonl");

    [Fact]
    public async Task NewCluster_FromItsImage_IsAsOneThatWasInstalled()
    {
        ClusterImage.Unpack(Path.Combine(directory.FullName, "unpacked"), Rec, DateTimeOffset.UnixEpoch.AddYears(50));
        var image = PackedCluster.Shape(new PackedCluster(File.ReadLines(Path.Combine(directory.FullName, "unpacked")), Rec).Lines);
        using var host = Lab();
        await host.StartAsync(Ct);

        await Until.TrueAsync("a cluster that equals its image", () => ReadShape() == image, DescribeDifference);
        await host.StopAsync(Ct);

        string ReadShape() => PackedCluster.Shape(new PackedCluster(Written(), Rec).Lines);

        string DescribeDifference()
        {
            var instead = Path.Combine(Path.GetTempPath(), "cluster.jsonl");
            File.WriteAllLines(instead, new PackedCluster(Written(), Rec).Lines);
            return $"another cluster. If that was meant, copy {instead} to src/DemoApp.Lab/Hosting/Manifests.\n"
                + $"In the image only:\n{Without(image, ReadShape())}\nIn the cluster only:\n{Without(ReadShape(), image)}";
        }
    }

    public void Dispose() => directory.Delete(true);

    private static string Without(string lines, string others) => string.Join('\n', lines.Split('\n').Except(others.Split('\n')));

    /// <summary>Whole lines; the last one may just be written.</summary>
    private string[] Written()
    {
        if (!File.Exists(State))
        {
            return [];
        }

        using var file = new StreamReader(new FileStream(State, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return file.ReadToEnd().Split('\n')[..^1];
    }

    private IHost Lab()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { ContentRootPath = directory.FullName });
        builder.Configuration.AddInMemoryCollection(new Dictionary<string, string?>
        {
            ["Lab:Bootstrap"] = "true", ["Lab:KubernetesPort"] = "0", ["Lab:TestdbPort"] = "0", ["Lab:Pace"] = "0.05",
        });
        builder.Logging.SetMinimumLevel(LogLevel.None);
        builder.AddLab();
        return builder.Build();
    }
}
