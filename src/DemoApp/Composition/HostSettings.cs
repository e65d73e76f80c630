using DemoApp.Cli;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Settings;

namespace DemoApp.Composition;

/// <summary>Assembles the host's configuration from the command line, the settings files and the defaults.</summary>
internal static class HostSettings
{
    public static WebApplicationOptions ToHostOptions(this StartOptions start) => new()
    {
        // Settings are read once. Reloading would put a file watcher on every folder of a checkout, node_modules included.
        Args = ["--hostBuilder:reloadConfigOnChange=false", .. start.Settings],
        ContentRootPath = start.Folders.Root,
    };

    public static void AddSettings(this WebApplicationBuilder builder, StartOptions start)
    {
        // By default only the Development environment finds the assets of a program that is built but not published.
        builder.WebHost.UseStaticWebAssets();
        builder.Configuration.AddUserSettings(start.Folders);
        builder.Configuration.CompletePaths(start.Folders);
        if (start.Room)
        {
            builder.Configuration.OpenToRoom();
        }
        builder.Configuration.CheckUrls();
    }
}
