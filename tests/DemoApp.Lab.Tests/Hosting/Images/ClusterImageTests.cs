using DemoApp.Lab.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting.Images;

[FullTier]
public sealed class ClusterImageTests : IDisposable
{
    private const string Rec = "demo-clustera";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(100);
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
        PackedCluster installed;
        var until = DateTime.UtcNow + Patience;
        do
        {
            await Task.Delay(Look, Ct);
            installed = new(Written(), Rec);
        }
        while (PackedCluster.Shape(installed.Lines) != image && DateTime.UtcNow < until);
        await host.StopAsync(Ct);

        if (PackedCluster.Shape(installed.Lines) is var shape && shape != image)
        {
            var instead = Path.Combine(Path.GetTempPath(), "cluster.jsonl");
            await File.WriteAllLinesAsync(instead, installed.Lines, Ct);
            Assert.Fail(
                $"An installed cluster is another now than its image. If that was meant, copy {instead} to "
                + $"src/DemoApp.Lab/Hosting/Manifests.\nIn the image only:\n{Without(image, shape)}\n"
                + $"In the cluster only:\n{Without(shape, image)}");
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
