using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Board;

/// <summary>What keeps the board from watching a lab, or from resetting it.</summary>
[JsonConverter(typeof(EnumNameConverter<LabProblem>))]
internal enum LabProblem
{
    [JsonStringEnumMemberName("connecting")] Connecting,
    [JsonStringEnumMemberName("down")] Down,
    [JsonStringEnumMemberName("silent")] Silent,
    [JsonStringEnumMemberName("redirects")] Redirects,
    [JsonStringEnumMemberName("otherVersion")] OtherVersion,
    [JsonStringEnumMemberName("otherTeam")] OtherTeam,
    [JsonStringEnumMemberName("wrongPasscode")] WrongPasscode,
    [JsonStringEnumMemberName("refuses")] Refuses,
}

/// <summary>A call to a lab has failed. The message is a sentence for the team's row.</summary>
internal sealed class LabException(LabProblem problem, string message) : Exception(message)
{
    public LabProblem Problem => problem;

    public static LabException WrongPasscode() => new(LabProblem.WrongPasscode, "The lab refuses the passcode in teams.json.");

    public static LabException OtherTeam(string team) => new(LabProblem.OtherTeam, $"This is the lab of {team}. Check teams.json.");
}
