using System.Text.Json;

namespace DemoApp.Tester.Addresses;

/// <summary>The profile that <c>dotnet run</c> applies. Its variables replace the inherited ones.</summary>
internal sealed record LaunchProfile(string File, string Name, IReadOnlyDictionary<string, string> Variables, string[] Arguments)
{
    private static readonly JsonDocumentOptions Format = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <param name="name">Null for the first profile that <c>dotnet run</c> can start.</param>
    /// <returns>Null if the file has no such profile.</returns>
    /// <exception cref="AppTestException">The file cannot be read.</exception>
    public static LaunchProfile? Read(string file, string? name) => SettingsFile.Read(file, text =>
    {
        // The configuration libraries would sort the profiles, and their order decides.
        using var document = JsonDocument.Parse(text, Format);
        return GetProperties(document.RootElement, "profiles").Where(IsChosen).Select(ToProfile).FirstOrDefault();

        bool IsChosen(JsonProperty profile) => name is null
            ? GetText(profile.Value, "commandName") is "Project" or "Executable"
            : profile.Name.Equals(name, StringComparison.OrdinalIgnoreCase);

        LaunchProfile ToProfile(JsonProperty profile)
        {
            var variables = GetProperties(profile.Value, "environmentVariables").GroupBy(variable => variable.Name)
                .ToDictionary(byName => byName.Key, byName => $"{byName.Last().Value}");
            return new(file, profile.Name, variables, ShellWords.Split(GetText(profile.Value, "commandLineArgs")));
        }
    });

    private static JsonElement Get(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var child) ? child : default;

    private static string GetText(JsonElement parent, string name) => $"{Get(parent, name)}";

    private static List<JsonProperty> GetProperties(JsonElement parent, string name) =>
        Get(parent, name) is { ValueKind: JsonValueKind.Object } child ? [.. child.EnumerateObject()] : [];
}
