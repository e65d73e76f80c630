using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Scenes;

internal enum Viewer
{
    Presenter,
    Visitor,
}

/// <summary>A request of a page. Its text is the method, the URL and the body, if there is one.</summary>
internal sealed record Call(string Method, string Url, string? Body)
{
    public const string Feed = "GET /api/v1/live";

    public string Path => Url.Split('?')[0];

    /// <summary>Whether the recorder may repeat it, because it changes nothing that a screen shows.</summary>
    public bool IsSafe => Method == "GET" || Url.EndsWith("?validateOnly=true", StringComparison.Ordinal) || Path == "/api/v1/check";

    /// <summary>Whether it asks what has happened since an earlier call. In a scene, nothing has.</summary>
    public bool AsksForNews => Url.StartsWith("/api/v1/timeline?after=", StringComparison.Ordinal);

    public static Call Parse(string text)
    {
        var parts = text.Split(' ', 3);
        return new(parts[0], parts[1], parts.ElementAtOrDefault(2));
    }
}

internal sealed record CallResponse(int Status, JsonNode? Body);

/// <summary>What the server told the pages at one moment: for each viewer, the feed's snapshot and the responses to the other calls.</summary>
internal sealed class Scene
{
    public const string RecordCommand = "./test.sh --scenes record";

    public Dictionary<Viewer, SortedDictionary<string, CallResponse>> Responses { get; init; } =
        new() { [Viewer.Presenter] = [], [Viewer.Visitor] = [] };

    /// <summary>The folder of the committed scenes. The screens' texts are in its subfolders.</summary>
    public static string Folder { get; } = Path.Combine(Repository.Root, "tests", "scenes");

    public static bool Exists(string name) => File.Exists(Path.Combine(Folder, $"{name}.json.br"));

    public static Scene Load(string name)
    {
        using var file = new BrotliStream(File.OpenRead(Path.Combine(Folder, $"{name}.json.br")), CompressionMode.Decompress);
        return JsonSerializer.Deserialize<Scene>(file, JsonSerializerOptions.Web)!;
    }

    public string GetReportId() => Responses[Viewer.Presenter][Call.Feed].Body!["operations"]![0]!["report"]!.GetValue<string>();

    public void Save(string folder, string name)
    {
        Directory.CreateDirectory(folder);
        using var file = new BrotliStream(File.Create(Path.Combine(folder, $"{name}.json.br")), CompressionLevel.SmallestSize);
        JsonSerializer.Serialize(file, this, JsonSerializerOptions.Web);
    }
}
