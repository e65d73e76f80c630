using System.Collections.Immutable;
using System.Globalization;

namespace DemoApp.Features.Stage;

/// <summary>What the stage shows the room to come in by.</summary>
/// <param name="Address">Of the shop.</param>
/// <param name="StartWith">Empty where phones can open it; else what to start the program with, so that they can.</param>
internal sealed record Invitation(string Address, ImmutableArray<string> StartWith)
{
    private const string Room = "--room";

    /// <param name="address">Of the shop, as the room would get it.</param>
    /// <param name="isKnown">Whether it means this machine to phones too.</param>
    /// <param name="machine">How this machine is reached.</param>
    public static Invitation Of(string address, bool isKnown, HostAddresses machine)
    {
        // Behind a proxy it is right to listen for this machine alone. Before this very port there is none.
        var isClosed = machine.IsClosed && (!isKnown || machine.IsOwnDoor(address));
        var settings = ImmutableArray.CreateBuilder<string>();
        if (isClosed)
        {
            settings.Add(Room);
        }
        // Opened to the room, the program finds its address by itself, if it has one.
        if (!isKnown && (!isClosed || machine.Own.IsEmpty))
        {
            settings.Add(string.Create(
                CultureInfo.InvariantCulture, $"--{RoomAddress.Setting}={machine.Door.Scheme}://{machine.Name}:{machine.Door.Port}/"));
        }
        return new(address, settings.ToImmutable());
    }
}
