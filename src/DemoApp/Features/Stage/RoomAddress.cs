using Microsoft.AspNetCore.Hosting.Server;

namespace DemoApp.Features.Stage;

/// <summary>Where the room finds the shop.</summary>
internal static class RoomAddress
{
    public const string Setting = "Stage:Address";

    /// <summary>
    /// As configured; else the address by which the projector itself came. Where phones cannot open that one, this machine's own in its
    /// network, if the program listens there.
    /// </summary>
    public static string Of(HttpContext http, StageOptions options, IServer server)
    {
        if (options.Address is { } configured)
        {
            return configured;
        }
        var request = http.Request;
        var typed = $"{request.Scheme}://{request.Host}{request.PathBase}/";
        return IsKnown(typed) ? typed : HostNetwork.Machine(http, server).AddressFor($"{request.PathBase}/") ?? typed;
    }

    /// <summary>Whether an address that nobody has configured means this machine to phones too.</summary>
    public static bool IsKnown(string address) => Reachability.IsOpen(address) && !Reachability.IsIn(HostNetwork.Hosts(), address);
}
