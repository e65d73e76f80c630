using DemoApp.Cli;
using DemoApp.Kubernetes.Discovery;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using Microsoft.Extensions.Options;

namespace DemoApp.Composition;

/// <summary>Assembles the host's configuration from the command line, the settings files and the defaults, and validates it.</summary>
internal static class HostSettings
{
    public static WebApplicationOptions ToHostOptions(this StartOptions start) => new()
    {
        // Settings are read once. Reloading would put a file watcher on every folder of a checkout, node_modules included.
        Args = ["--hostBuilder:reloadConfigOnChange=false", .. start.Settings],
        ContentRootPath = start.Folders.Root,
    };

    /// <returns>What DemoApp is to run on.</returns>
    /// <exception cref="OptionsValidationException">A setting is unknown, or those of the target are invalid.</exception>
    public static Target AddSettings(this WebApplicationBuilder builder, StartOptions start)
    {
        // By default only the Development environment finds the assets of a program that is built but not published.
        builder.WebHost.UseStaticWebAssets();
        builder.Configuration.AddUserSettings(start.Folders);
        RefuseUnknownSettings(builder.Configuration);
        builder.Configuration.TrimLineBreaks();
        builder.Configuration.CompletePaths(start.Folders).ForEach(note => builder.Services.AddSingleton(note));
        var target = builder.Configuration.FindTarget();
        builder.Services.AddSingleton(target);
        builder.Configuration.UseDefaultUrl();
        if (start.Room)
        {
            builder.Configuration.OpenToRoom();
        }
        return target;
    }

    /// <summary>
    /// Runs the validations of <c>ValidateOnStart</c> early, along with those of the addresses and the lab. The host would run them only
    /// after the lab has prepared its data directory, which <c>Lab:Reset</c> empties.
    /// </summary>
    /// <exception cref="OptionsValidationException">Has one failure for each invalid setting.</exception>
    public static void ValidateSettings(this WebApplicationBuilder builder, bool willListen, bool isRoom = false)
    {
        var configuration = builder.Configuration;
        // This provider creates nothing but options. Disposing it would dispose the configuration, which the host still needs.
        var validator = builder.Services.BuildServiceProvider().GetRequiredService<IAsyncStartupValidator>();
        ThrowIfAny(
        [
            .. UrlCheck.FindErrors(configuration, willListen, isRoom),
            .. CertificateCheck.FindErrors(configuration),
            .. Target.IsNamedIn(configuration) ? [] : CatchFailures(builder.ValidateLab),
            .. CatchFailures(() => validator.ValidateAsync().GetAwaiter().GetResult()),
        ]);
    }

    /// <summary>The command line has checked its own settings.</summary>
    private static void RefuseUnknownSettings(IConfiguration configuration)
    {
        ThrowIfAny([.. SettingsFile.GetPaths(configuration).SelectMany(path => SettingsFile.FindErrors(path, SettingCatalog.All))]);
        ThrowIfAny([.. IgnoredVariables.FindResetErrors(configuration, SettingCatalog.All)]);
    }

    private static void ThrowIfAny(string[] errors)
    {
        if (errors.Length > 0)
        {
            throw new OptionsValidationException(Options.DefaultName, typeof(HostSettings), errors);
        }
    }

    private static IEnumerable<string> CatchFailures(Action validate)
    {
        try
        {
            validate();
            return [];
        }
        catch (OptionsValidationException e)
        {
            return e.Failures;
        }
        catch (AggregateException e)
        {
            return e.InnerExceptions.Cast<OptionsValidationException>().SelectMany(inner => inner.Failures).Distinct();
        }
    }
}
