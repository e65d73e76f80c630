using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Stage;

/// <summary>The address that the stage shows to attendees.</summary>
/// <param name="Address">The shop's URL.</param>
/// <param name="StartWith">The arguments, or in a pod the command, that would let phones in; empty if they already get in.</param>
internal sealed record Invitation(string Address, ImmutableArray<string> StartWith)
{
    private const string Room = "--room";

    /// <summary>The words that lead up to <see cref="StartWith"/>; null if "Restart with" says enough.</summary>
    public string? Advice { get; init; }

    /// <param name="address">The shop's URL as attendees would get it.</param>
    /// <param name="isKnown">Whether phones resolve the address to this machine.</param>
    /// <param name="machine">This machine's addresses.</param>
    public static Invitation Of(string address, bool isKnown, HostAddresses machine)
    {
        if (!isKnown && machine.Placement.Kind == PlacementKind.Pod)
        {
            // A pod has no command line to restart it with, and does not know the address of its Gateway or load balancer.
            return new(address, [machine.Placement.KubectlLine("set", "env", "deployment/demoapp", "Stage__Address=PUBLIC-URL")])
            {
                Advice = "Open /stage at DemoApp's public address, or set that address with",
            };
        }
        if (!machine.WslPrivate.IsEmpty && (!isKnown || machine.IsWslPrivate(address)))
        {
            // Phones reach no address of this machine, so naming one would not help.
            return new(address, [Room]) { Advice = $"{WslNetwork.StageAdvice} Then restart with" };
        }

        // Listening on loopback is correct behind a proxy, but an address with the program's own IP and port has no proxy.
        var isClosed = machine.IsClosed && (!isKnown || machine.IsOwnListener(address));
        var settings = ImmutableArray.CreateBuilder<string>();
        if (isClosed)
        {
            settings.Add(Room);
        }
        // With --room, the program detects its address by itself if the machine has one.
        if (!isKnown && (!isClosed || machine.Own.IsEmpty))
        {
            settings.Add(string.Create(
                CultureInfo.InvariantCulture, $"--{RoomAddress.Setting}={machine.Listener.Scheme}://{machine.Name}:{machine.Listener.Port}/"));
        }
        return new(address, settings.ToImmutable());
    }
}
