using System.Text.Json;
using System.Text.Json.Serialization;

namespace DemoApp.Cli.Teams;

/// <summary>The file teams.json, which tells the board where the labs are.</summary>
internal static class TeamList
{
    public const string FileName = "teams.json";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static string Compose(TeamGateway? gateway, IEnumerable<Team> teams) => JsonSerializer.Serialize(
        teams.Select(team => new { team.Name, Address = gateway is null ? null : $"https://{gateway.GetHost(team)}/", team.Passcode }),
        Json);
}
