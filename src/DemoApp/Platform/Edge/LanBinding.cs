using DemoApp.Platform.Targets;

namespace DemoApp.Platform.Edge;

/// <summary>Implements <c>--room</c>: loopback addresses become addresses on every interface, protected by a passcode.</summary>
internal static class LanBinding
{
    private const string Passcode = "Presenter:Passcode";
    private const string AllowHttp = "Presenter:AllowHttp";

    /// <summary>Addresses that others can already reach stay as they are, and so does a configured passcode.</summary>
    public static void OpenToRoom(this IConfiguration configuration)
    {
        configuration.UseDefaultUrl();
        var settings = ListenAddresses.Read(configuration).GroupBy(address => address.Setting);
        foreach (var addresses in settings.Where(addresses => addresses.Any(address => address.IsLocal)))
        {
            configuration[addresses.Key] = string.Join(';', addresses.Select(OnEveryInterface).Distinct());
        }
        if (string.IsNullOrWhiteSpace(configuration[Passcode]))
        {
            configuration[Passcode] = "random";
        }
        // A room has no certificate, and a stolen passcode can break only simulated clusters.
        if (!Target.IsNamedIn(configuration))
        {
            configuration[AllowHttp] ??= "true";
        }
    }

    /// <summary>The host <c>*</c> covers IPv4 and IPv6.</summary>
    private static string OnEveryInterface(ListenAddress address) =>
        address.Uri is { IsLoopback: true } local ? $"{local.Scheme}://*:{local.Port}" : address.Url;
}
