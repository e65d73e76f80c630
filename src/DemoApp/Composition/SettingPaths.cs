using DemoApp.Platform.Files;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using DemoApp.Redis.Connections;

namespace DemoApp.Composition;

/// <summary>Turns the settings that name files and folders into full paths, so that no reader depends on the working directory.</summary>
internal static class SettingPaths
{
    private const string Reports = "Report:Directory";
    private static readonly string[] CertificateKeys = ["Path", "KeyPath"];
    private static readonly string[] ClusterKeys =
    [
        "Kubeconfig", AccessFiles.UserSetting, AccessFiles.PasswordSetting, AccessFiles.CaSetting, AccessFiles.CertificateSetting,
        AccessFiles.KeySetting,
    ];

    /// <returns>A note for each path whose <c>~</c> does not mean the home folder.</returns>
    public static List<SettingNote> CompletePaths(this IConfiguration configuration, AppFolders folders)
    {
        var notes = new List<SettingNote>();
        configuration[LabFolder.Setting] ??= folders.Data;
        if (!folders.IsCheckout && Target.IsNamedIn(configuration))
        {
            configuration[Reports] ??= folders.ReportsWithoutLab;
        }
        string[] keys =
        [
            LabFolder.Setting, Reports, "Lab:Kubeconfig",
            .. InEach("Kestrel:Certificates", CertificateKeys),
            .. InEach("Kestrel:Endpoints", CertificateKeys.Select(key => $"Certificate:{key}")),
            .. InEach(Target.Section, ClusterKeys),
        ];
        foreach (var key in keys)
        {
            // An invalid path stays as it is, for its validation to report.
            if (configuration[key] is { } path && !string.IsNullOrWhiteSpace(path) && !path.Contains('\0'))
            {
                var full = configuration[key] = folders.GetFullPath(path);
                if (AppFolders.ExpandHome(path) is var inHome && inHome != path && Path.GetFullPath(inHome) != full)
                {
                    notes.Add(new(
                        $"{key} is '{path}', which means {full} because that exists. Move it to {inHome} to use your home folder."));
                }
            }
        }
        return notes;

        IEnumerable<string> InEach(string section, IEnumerable<string> names) =>
            configuration.GetSection(section).GetChildren().SelectMany(child => names.Select(name => $"{child.Path}:{name}"));
    }
}
