using System.Text.Json;
using DemoApp.Lab.Controllers.Chaos;
using DemoApp.Lab.Hosting.Data;

namespace DemoApp.Lab.Hosting.Nodes;

/// <summary>
/// Caches the active network faults of a cluster, because its database starts before the API server that has the NetworkChaos objects.
/// </summary>
internal sealed class FaultFile(string path, DamagedFiles damaged)
{
    private string? stored;

    /// <returns>Null if the file is missing or damaged.</returns>
    public IReadOnlyList<NetworkFault>? Read()
    {
        try
        {
            stored = File.ReadAllText(path);
            var faults = JsonSerializer.Deserialize<NetworkFault[]>(stored, JsonSerializerOptions.Strict);
            return faults is null || faults.Any(fault => fault is null) ? throw new JsonException("A fault is null.") : faults;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
        catch (JsonException e)
        {
            damaged.SetAside(path, "the cluster's network faults return only once its controllers run", e);
            return null;
        }
    }

    public void Write(IReadOnlyList<NetworkFault> faults)
    {
        var json = JsonSerializer.Serialize(faults, JsonSerializerOptions.Strict);
        if (json == stored)
        {
            return;
        }

        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, json);
            stored = json;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Faults must work on a full disk too. The failed write leaves a truncated file, which reads as damaged.
            stored = null;
        }
    }
}
