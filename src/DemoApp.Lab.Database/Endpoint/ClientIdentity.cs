using System.Text;
using DemoApp.Lab.Database.Commands;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Tracks the name that a client gives with CLIENT SETNAME, HELLO … SETNAME or CLIENT SETINFO.</summary>
internal sealed class ClientIdentity
{
    private const int MaxNameLength = 80;
    private string name = "";
    private string library = "";

    /// <summary>The client's name, or else its library's name; empty if it gave neither.</summary>
    public string Application => name.Length > 0 ? name : library;

    /// <summary>Returns true for commands that clients send before their first request.</summary>
    public static bool IsHandshake(byte[] command) => command.IsAny("HELLO", "AUTH", "CLIENT", "PING", "SELECT");

    public static bool IsHealthCheck(byte[] command) => command.IsAny("PING", "AUTH");

    /// <summary>Updates the name if the command sets one.</summary>
    public void Observe(byte[][] args)
    {
        if (args is [var client, var subcommand, var clientName] && client.Is("CLIENT") && subcommand.Is("SETNAME"))
        {
            name = ParseName(clientName) ?? name;
        }
        else if (args is [var info, var set, var field, var value] && info.Is("CLIENT") && set.Is("SETINFO") && field.Is("LIB-NAME"))
        {
            library = ParseName(value) ?? library;
        }
        else if (args.Length > 3 && args[0].Is("HELLO")
            && Array.FindIndex(args, 2, word => word.Is("SETNAME")) is > 0 and var at && at + 1 < args.Length)
        {
            name = ParseName(args[at + 1]) ?? name;
        }
    }

    /// <summary>Returns null for a name that Redis rejects.</summary>
    private static string? ParseName(byte[] value) => value.AsSpan().ContainsAnyExceptInRange((byte)'!', (byte)'~')
        ? null : Encoding.ASCII.GetString(value, 0, Math.Min(MaxNameLength, value.Length));
}
