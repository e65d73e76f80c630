using System.Text.Json;
using System.Text.RegularExpressions;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Model;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>A record as it is kept and as the API answers it: the same text.</summary>
internal static partial class ReportJson
{
    public static string Write(Report report) => JsonSerializer.Serialize(report, LiveMessage.Options);

    /// <summary>Piece by piece: the record of a long outage is written many times, and as one text it would take megabytes each time.</summary>
    public static void Write(Report report, Stream to) => JsonSerializer.Serialize(to, report, LiveMessage.Options);

    /// <param name="name">Where it was found, for the message.</param>
    /// <returns>Null: it is no record.</returns>
    /// <exception cref="NewerFormatException">A later release wrote it.</exception>
    public static Report? Read(string text, string name)
    {
        try
        {
            using var json = JsonDocument.Parse(text);
            FileFormat.Check(json.RootElement, Report.Newest, name);
            var report = json.Deserialize<Report>(LiveMessage.Options);
            if (report is not { Id: not null, Sites.IsDefault: false, Events.IsDefault: false, Seconds: not null })
            {
                return null;
            }
            return LegacyFacts.AddTo(json.RootElement.TryGetProperty("causeLabel", out _) ? report : LegacyReport.Upgrade(report));
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Ids come from addresses too, and become names of files and ConfigMaps.</summary>
    public static bool IsId(string id) => Id().IsMatch(id);

    [GeneratedRegex(@"^\d{8}-\d{6}-[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\z")]
    private static partial Regex Id();
}
