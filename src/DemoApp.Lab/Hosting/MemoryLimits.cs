using DemoApp.Lab.Controllers.Databases;

namespace DemoApp.Lab.Hosting;

/// <summary>The memory limits of one cluster, in bytes.</summary>
/// <param name="Testdb">The limit of testdb while its REDB sets none.</param>
/// <param name="MaxTestdb">The highest limit that its REDB can set.</param>
/// <param name="Objects">The limit of the API server's objects.</param>
internal sealed record MemoryLimits(long Testdb, long MaxTestdb, long Objects)
{
    private const long DefaultTestdb = 256 << 20;

    /// <param name="options">Are valid.</param>
    public static MemoryLimits From(LabOptions options)
    {
        var testdb = options.TestdbMemory is null ? null : MemorySize.Parse(options.TestdbMemory);
        return new(testdb ?? DefaultTestdb, testdb ?? MemorySize.Max, MemorySize.Parse(options.ObjectMemory)!.Value);
    }
}
