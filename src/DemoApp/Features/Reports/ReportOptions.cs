using System.Globalization;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace DemoApp.Features.Reports;

internal enum KeepReports
{
    Disk,
    ConfigMap,
    None,
}

/// <summary>Section <c>Report</c>.</summary>
internal sealed record ReportOptions
{
    public KeepReports Keep { get; init; } = KeepReports.Disk;

    /// <summary>Where the files are.</summary>
    public required string Directory { get; init; }

    /// <summary>Runs kept at most; the oldest goes first.</summary>
    public int Most { get; init; } = 50;

    /// <summary>lab or real: written into the records.</summary>
    public required string Mode { get; init; }

    /// <param name="root">What a relative directory is relative to.</param>
    public static ReportOptions Read(IConfiguration configuration, string mode, string root)
    {
        var section = configuration.GetSection("Report");
        var mistakes = new List<string>();
        var (keep, most) = (KeepReports.Disk, 50);
        if (section["Keep"] is { Length: > 0 } how
            && !(Enum.TryParse(how, ignoreCase: true, out keep) && Enum.IsDefined(keep) && !char.IsDigit(how[0])))
        {
            mistakes.Add($"Report:Keep is '{how}'. Use disk, configmap or none.");
        }
        if (section["Most"] is { Length: > 0 } count
            && !(int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out most) && most is >= 1 and <= 1000))
        {
            mistakes.Add($"Report:Most is '{count}'. Use a whole number from 1 to 1000.");
        }
        var directory = section["Directory"] is { Length: > 0 } named ? named
            : mode == "lab" ? Path.Combine(LabFolder.Of(configuration, root), "reports") : "reports";
        return mistakes.Count == 0
            ? new() { Keep = keep, Directory = Path.GetFullPath(directory, root), Most = most, Mode = mode }
            : throw new OptionsValidationException("Report", typeof(ReportOptions), mistakes);
    }
}
