using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.Hosting.Data;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>The baseline of a drill in one cluster: all objects as they were when it began. It is stored in a file.</summary>
internal sealed class Checkpoint(string file, DamagedFiles damaged)
{
    private const int Format = 1;

    public void Save(string id, Dictionary<string, JsonObject> objects) =>
        LabDirectory.WriteSecret(file, JsonSerializer.Serialize(new Content(Format, id, objects), JsonSerializerOptions.Web));

    /// <returns>Null if the checkpoint with this id is not there.</returns>
    public Baseline? FindBaseline(string id, IReadOnlyDictionary<string, JsonObject> current)
    {
        if (Read() is not { Objects: { } saved } content || content.Id != id)
        {
            return null;
        }

        var stuck = new StuckPods(current);

        // The other clusters' ports may have changed in a restart, so their Secrets are left to LabRemoteClusters.
        return new(saved.Where(item => !IsRemoteSecret(item.Value)).ToDictionary(), WhyDelete);

        string? WhyDelete(string path, JsonObject item) =>
            saved.ContainsKey(path) || item.IsOwned() ? stuck.WhyDelete(path) : "it is newer than the drill";
    }

    private static bool IsRemoteSecret(JsonObject item) =>
        item.Kind() == "Secret" && item.Text("name").StartsWith(LabRemoteClusters.SecretPrefix, StringComparison.Ordinal);

    /// <returns>Null if the file is missing or damaged, or if a later release wrote it.</returns>
    private Content? Read()
    {
        try
        {
            return JsonSerializer.Deserialize<Content>(File.ReadAllText(file), JsonSerializerOptions.Web) switch
            {
                { Format: > Format } => null,
                // An object that is null would be taken for one that the drill has added, and deleted.
                { Format: Format, Id: not null, Objects: { } objects } content when !objects.ContainsValue(null!) => content,
                _ => throw new JsonException("Its format, its id or an object is missing."),
            };
        }
        catch (FileNotFoundException)
        {
            return null;
        }
        catch (JsonException e)
        {
            damaged.SetAside(file, "only the drill's incident is undone. To undo other changes too, start once with --Lab:Reset", e);
            return null;
        }
    }

    private sealed record Content(int Format, string Id, Dictionary<string, JsonObject>? Objects);
}
