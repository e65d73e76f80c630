using System.Globalization;
using System.Text.Json;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Configuration.Json;

namespace DemoApp.Platform.Settings;

internal static class SettingsFile
{
    /// <summary>
    /// An installed program is replaced with all that lies beside it, so the user's own file lies with the user's data. It counts more than
    /// the program's, and less than the environment.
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

    /// <summary>One line for a settings file that is no JSON or may not be read: which, where in it, and why.</summary>
    /// <param name="error">What the configuration throws for it.</param>
    public static string Mistake(Exception error)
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
