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

    /// <summary>The presenter's own address for the materials, or null.</summary>
    public string? Link { get; init; }

    /// <param name="address">The shop's URL as attendees would get it.</param>
    /// <param name="isKnown">Whether phones resolve the address to this machine.</param>
    /// <param name="machine">This machine's addresses.</param>
    public static Invitation Create(string address, bool isKnown, HostAddresses machine) =>
        isKnown ? ForKnownAddress(address, machine) : ForUnknownAddress(address, machine);

    private static Invitation ForKnownAddress(string address, HostAddresses machine)
    {
        // Listening on loopback is correct behind a proxy, but an address with the program's own IP and port has no proxy.
        string[] remedies = machine.IsClosed && machine.IsOwnListener(address) ? [Room] : [];
        return machine.IsWslPrivate(address) ? ForWsl(address) : new(address, [.. remedies]);
    }

    private static Invitation ForUnknownAddress(string address, HostAddresses machine)
    {
        var setAddress = string.Create(
            CultureInfo.InvariantCulture, $"--{RoomAddress.Setting}={machine.Listener.Scheme}://{machine.Name}:{machine.Listener.Port}/");
        return machine switch
        {
            { Placement.Kind: PlacementKind.Pod } => ForPod(address, machine.Placement),
            { WslPrivate.IsEmpty: false } => ForWsl(address),
            { IsClosed: false } => new(address, [setAddress]),
            { Own.IsEmpty: true } => new(address, [Room, setAddress]),
            // With --room, the program detects the machine's address by itself.
            _ => new(address, [Room]),
        };
    }

    /// <summary>A pod has no command line to restart it with, and does not know the address of its Gateway or load balancer.</summary>
    private static Invitation ForPod(string address, Placement pod) =>
        new(address, [pod.KubectlLine("set", "env", "deployment/demoapp", "Stage__Address=PUBLIC-URL")])
        {
            Advice = "Open /stage at DemoApp's public address, or set that address with",
        };

    /// <summary>Phones reach no address of this machine, so naming one would not help.</summary>
    private static Invitation ForWsl(string address) => new(address, [Room]) { Advice = $"{WslNetwork.StageAdvice} Then restart with" };
}
