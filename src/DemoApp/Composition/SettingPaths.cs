using DemoApp.Platform.Files;
using DemoApp.Redis.Connections;

namespace DemoApp.Composition;

/// <summary>Completes the settings that name files and folders, so that whoever reads them need not know where the program was started.</summary>
internal static class SettingPaths
{
    private const string Data = LabFolder.Setting;
    private const string Reports = "Report:Directory";
    private static readonly string[] Own = [Data, Reports, "Lab:Kubeconfig"];
    private static readonly string[] OfACertificate = ["Path", "KeyPath"];
    private static readonly string[] OfACluster =
    [
        "Kubeconfig", AccessFiles.UserSetting, AccessFiles.PasswordSetting, AccessFiles.CaSetting, AccessFiles.CertificateSetting, AccessFiles.KeySetting,
    ];

    public static void CompletePaths(this IConfiguration configuration, AppFolders folders)
    {
        configuration[Data] ??= folders.Data;
        if (!folders.IsCheckout && configuration.NamesClusters())
        {
            configuration[Reports] ??= folders.ReportsAlone;
        }
        var certificates = configuration.GetSection("Kestrel:Certificates").GetChildren()
            .Concat(configuration.GetSection("Kestrel:Endpoints").GetChildren().Select(endpoint => endpoint.GetSection("Certificate")));
        foreach (var name in Own.Concat(Below(certificates, OfACertificate)).Concat(Below(configuration.GetSection("Clusters").GetChildren(), OfACluster)).ToList())
        {
            // What cannot be a path is left to those who say so.
            if (configuration[name] is { } path && !string.IsNullOrWhiteSpace(path) && !path.Contains('\0'))
            {
                configuration[name] = folders.Full(path);
            }
        }
    }

    private static IEnumerable<string> Below(IEnumerable<IConfigurationSection> sections, string[] names) =>
        sections.SelectMany(section => names.Select(name => $"{section.Path}:{name}"));
}
