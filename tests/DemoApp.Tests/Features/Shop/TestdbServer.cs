using DemoApp.Lab.Database;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Shop;

/// <summary>The lab's testdb with one node, and without Kubernetes.</summary>
internal sealed class TestdbServer : IShopDatabase
{
    private const string Node = "node-0";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-testdb-");
    private readonly SiteDatabase site;

    private TestdbServer() =>
        site = new(new() { Site = "site-a", Directory = folder.FullName }, TimeProvider.System, NullLoggerFactory.Instance);

    public int Port => site.EndPoint.Port;

    public static async Task<IShopDatabase> StartAsync()
    {
        var server = new TestdbServer();
        await server.site.StartNodeAsync(Node, TestContext.Current.CancellationToken);
        await server.site.ServeAsync(Node, TestContext.Current.CancellationToken);
        return server;
    }

    public async ValueTask DisposeAsync()
    {
        await site.DisposeAsync();
        folder.Delete(recursive: true);
    }
}
