namespace DemoApp.Platform.Edge;

/// <summary>What <c>--room</c> does: whatever would listen for this machine alone listens for its network, behind a passcode.</summary>
internal static class LanBinding
{
    private const string Passcode = "Presenter:Passcode";

    /// <summary>Addresses that others reach already, and a passcode that is set, stay.</summary>
    public static void OpenToRoom(this IConfiguration configuration)
    {
        var addresses = ListenAddresses.Read(configuration);
        if (addresses.Count == 0)
        {
            addresses = [new("Urls", ListenAddresses.Default, "")];
        }
        foreach (var setting in addresses.GroupBy(address => address.Setting).Where(setting => setting.Any(address => address.IsLocal)))
        {
            configuration[setting.Key] = string.Join(';', setting.Select(address => address.IsLocal ? Everywhere(address.Url) : address.Url).Distinct());
        }
        if (string.IsNullOrWhiteSpace(configuration[Passcode]))
        {
            configuration[Passcode] = "random";
        }
    }

    /// <summary>Of IPv4 and IPv6.</summary>
    private static string Everywhere(string url)
    {
        var local = new Uri(url);
        return $"{local.Scheme}://*:{local.Port}";
    }
}
