using System.IO.Compression;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Platform.Files;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Running;

/// <summary>The whole program with the report of an outage, and with two seconds of its timeline from 16 and 3 minutes ago.</summary>
public sealed class ApplicationWithHistory : IAsyncLifetime
{
    internal const string ReportId = "20261227-055228-demo-clustera";

    private readonly DirectoryInfo reports = Directory.CreateTempSubdirectory("demoapp-reports-");
    private readonly DateTimeOffset startedAt = TimeProvider.System.GetUtcNow();

    internal RunningApplication Program { get; private set; } = null!;

    /// <summary>Returns the Unix time of the second that was so long before the start.</summary>
    internal long SecondAt(int minutesAgo) => startedAt.AddMinutes(-minutesAgo).ToUnixTimeSeconds();

    public async ValueTask InitializeAsync()
    {
        var recorded = Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "tests", "data", "runs", "report-outage.json.gz");
        await using (var packed = new GZipStream(File.OpenRead(recorded), CompressionMode.Decompress))
        await using (var plain = File.Create(Path.Combine(reports.FullName, $"report-{ReportId}.json")))
        {
            await packed.CopyToAsync(plain);
        }

        Program = new($"--Report:Directory={reports.FullName}");
        await Program.InitializeAsync();
        Program.Services.GetRequiredService<SecondLog>()
            .Restore([new(SecondAt(16), [default, default]), new(SecondAt(3), [default, default])]);
    }

    public async ValueTask DisposeAsync()
    {
        await Program.DisposeAsync();
        reports.Delete(recursive: true);
    }
}
