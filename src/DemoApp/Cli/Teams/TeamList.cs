using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Platform.Files;

namespace DemoApp.Cli.Teams;

/// <summary>The file teams.json, which tells the board where the labs are.</summary>
internal static class TeamList
{
    public const string FileName = "teams.json";

    private const string Example = """{"name": "team-1", "address": "https://team-1.lab.example/", "passcode": "..."}""";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        WriteIndented = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static string Compose(TeamGateway? gateway, IEnumerable<Team> teams) => JsonSerializer.Serialize(
        teams.Select(team => new { team.Name, Address = gateway is null ? null : $"https://{gateway.GetHost(team)}/", team.Passcode }),
        Json);

    /// <param name="errors">Gets a line for each wrong entry. None repeats an address or a passcode.</param>
    public static IReadOnlyList<TeamEntry> Read(string file, List<string> errors)
    {
        try
        {
            if (!UnicodeFile.TryRead(file, out var text, out var error))
            {
                errors.Add(error);
                return [];
            }

            var list = JsonSerializer.Deserialize<JsonElement>(text, Json);
            if (list.ValueKind == JsonValueKind.Array && list.GetArrayLength() > 0)
            {
                return ReadEntries(file, list, errors);
            }
            errors.Add($"{file} has no list of teams. Write [{Example}]");
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            errors.Add($"{file} does not exist. Name the folder that demoapp manifests --teams wrote, or write the file: [{Example}]");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.Add($"{file} cannot be read: {e.Message}");
        }
        catch (JsonException e)
        {
            errors.Add($"{file} is not valid JSON in line {e.LineNumber + 1}. Write [{Example}]");
        }
        return [];
    }

    private static List<TeamEntry> ReadEntries(string file, JsonElement list, List<string> errors)
    {
        List<TeamEntry> teams = [];
        foreach (var (index, element) in list.EnumerateArray().Index())
        {
            var place = $"{file}, entry {index + 1}";
            if (ReadEntry(element) is not { } team)
            {
                errors.Add($"{place}: write only name, address and passcode, each as a text: {Example}");
                continue;
            }
            if (!team.HasValidName)
            {
                errors.Add($"{place}: write a name of 1 to {TeamEntry.MaxNameLength} characters on one line.");
                continue;
            }

            var isRepeated = teams.Exists(earlier => earlier.Name == team.Name);
            if ((isRepeated ? "an earlier entry has this name too. Rename one." : team.FindError()) is { } error)
            {
                errors.Add($"{place} ({team.Name}): {error}");
            }
            teams.Add(team);
        }
        return teams;
    }

    private static TeamEntry? ReadEntry(JsonElement element)
    {
        try
        {
            return element.Deserialize<TeamEntry>(Json);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
