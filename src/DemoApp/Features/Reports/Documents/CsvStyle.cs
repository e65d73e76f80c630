using Microsoft.Net.Http.Headers;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// How a table is written. Excel reads a file by its user's region: where a comma is the decimal point, a semicolon separates.
/// </summary>
/// <param name="Mark">
/// A byte-order mark: without it Excel takes UTF-8 for the region's old character set. A first line <c>sep=,</c> would have it ignored.
/// </param>
internal sealed record CsvStyle(char Separator, char Point, bool Mark)
{
    /// <summary>RFC 4180.</summary>
    public static readonly CsvStyle Script = new(',', '.', Mark: false);

    private static readonly CsvStyle WithPoint = new(',', '.', Mark: true);
    private static readonly CsvStyle WithComma = new(';', ',', Mark: true);

    /// <summary>Languages that write a decimal comma, as ICU 78 has them, but for the regions below.</summary>
    private static readonly HashSet<string> CommaLanguages = new(StringComparer.OrdinalIgnoreCase)
    {
        "af", "az", "be", "bg", "bs", "ca", "cs", "da", "de", "el", "es", "et", "eu", "fi", "fr", "gl", "hr", "hu", "hy", "id",
        "is", "it", "ka", "kk", "lb", "lt", "lv", "mk", "nb", "nl", "nn", "no", "pl", "pt", "ro", "ru", "sk", "sl", "sq", "sr",
        "sv", "tr", "uk", "uz", "vi",
    };

    private static readonly HashSet<string> PointRegions = new(StringComparer.OrdinalIgnoreCase)
    {
        "CH", "CU", "DO", "GT", "HN", "LI", "MX", "NI", "PA", "PE", "PR", "SV", "US",
    };

    /// <summary>For a spreadsheet on the machine whose browser asks.</summary>
    public static CsvStyle ForSpreadsheet(IEnumerable<StringWithQualityHeaderValue> languages)
    {
        var parts = (languages.MaxBy(language => language.Quality ?? 1)?.Value.ToString() ?? "").Split('-');
        return CommaLanguages.Contains(parts[0]) && !PointRegions.Contains(parts[^1]) ? WithComma : WithPoint;
    }
}
