using System.Globalization;
using System.Text.Json;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Configuration.Json;

namespace DemoApp.Platform.Settings;

/// <summary>Handles the user's appsettings.json.</summary>
internal static class SettingsFile
{
    /// <summary>
    /// Adds the appsettings.json of the user's data folder, because an update replaces the installed program's own. It overrides the
    /// program's files; the environment and the command line override it.
    /// </summary>
    public static void AddUserSettings(this IConfigurationBuilder configuration, AppFolders folders)
    {
        if (!folders.IsCheckout && File.Exists(folders.Settings))
        {
            var own = new JsonConfigurationSource { Path = folders.Settings, ReloadOnChange = false };
            own.ResolveFileProvider();
            var files = configuration.Sources.OfType<JsonConfigurationSource>().LastOrDefault();
            configuration.Sources.Insert(files is null ? 0 : configuration.Sources.IndexOf(files) + 1, own);
        }
    }

    /// <summary>Returns the paths of the settings files that were read. A later file wins over an earlier one.</summary>
    public static IEnumerable<string> GetPaths(IConfiguration configuration) =>
        from provider in ((IConfigurationRoot)configuration).Providers.OfType<JsonConfigurationProvider>()
        let file = provider.Source.FileProvider!.GetFileInfo(provider.Source.Path!)
        where file.Exists
        select file.PhysicalPath!;

    /// <returns>A message for each unknown setting, or one message if the file is not Unicode.</returns>
    public static IEnumerable<string> FindErrors(string path, IReadOnlyList<Setting> settings)
    {
        if (!UnicodeFile.TryRead(path, out _, out var error))
        {
            return [error];
        }

        using var content = File.OpenRead(path);
        // A section has no value of its own.
        var names = new ConfigurationBuilder().AddJsonStream(content).Build().AsEnumerable()
            .Where(entry => !string.IsNullOrEmpty(entry.Value) && !KnownSettings.IsComment(entry.Key)).Select(entry => entry.Key);
        return [.. names.Where(name => !settings.Has(name)).Order().Select(name => $"{path}: {name} is not a setting. {Advise(name)}")];

        string Advise(string name) => settings.FindNearest(name) is { } nearest ? $"Did you mean {nearest}?" : "See demoapp help settings.";
    }

    /// <summary>Describes a malformed or unreadable settings file in one line, with its path, line number and reason.</summary>
    public static string DescribeError(Exception error)
    {
        if (error is UnauthorizedAccessException)
        {
            return error.Message;
        }
        var file = error.Message.Split('\'') is [_, var path, ..] ? path : "appsettings.json";
        var (line, reason) = error.InnerException?.InnerException is JsonException json
            ? (string.Create(CultureInfo.InvariantCulture, $", line {json.LineNumber + 1}"), json.Message.Split(" LineNumber")[0])
            : ("", error.InnerException?.Message ?? error.Message);
        return $"{file}{line}: {reason}";
    }
}
