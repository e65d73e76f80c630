using System.Globalization;
using System.Net;

namespace DemoApp.Tester.Processes;

/// <param name="Inode">Identifies the socket among a process's open files.</param>
internal sealed record TcpSocket(IPEndPoint Local, IPEndPoint Remote, bool IsListening, long Inode)
{
    /// <summary>Linux connects to one of the machine's own addresses from that same address.</summary>
    public bool StaysOnMachine => IPAddress.IsLoopback(Remote.Address) || Remote.Address.Equals(Local.Address);

    /// <summary>Whether this listener gets the connections to that address of this machine.</summary>
    public bool Accepts(IPEndPoint target) => IsListening && Local.Port == target.Port
        && (Local.Address.Equals(target.Address) || Local.Address.Equals(IPAddress.Any) || Local.Address.Equals(IPAddress.IPv6Any));
}

/// <summary>Reads Linux's TCP sockets from /proc. IPGlobalProperties has the same table, but not which process has a socket.</summary>
internal static class TcpTable
{
    private const string Connecting = "02", Listening = "0A", SocketLink = "socket:[";

    /// <summary>The second file is missing without IPv6.</summary>
    private static readonly string[] Files = ["/proc/net/tcp", "/proc/net/tcp6"];

    /// <summary>Returns the listeners and connections in this network namespace, without attempts that nobody has accepted.</summary>
    public static List<TcpSocket> Read() =>
        [.. Files.Where(File.Exists).SelectMany(file => File.ReadLines(file).Skip(1)).Select(Parse).OfType<TcpSocket>()];

    /// <returns>Null for an attempt, and for a closed connection that no process has any more.</returns>
    public static TcpSocket? Parse(string line)
    {
        var fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (fields is not [_, var local, var remote, var state and not Connecting, _, _, _, _, _, var inode and not "0", ..])
        {
            return null;
        }
        return new(ParseEndpoint(local), ParseEndpoint(remote), state == Listening, long.Parse(inode, CultureInfo.InvariantCulture));
    }

    /// <returns>The inodes of a process's sockets; null if it has exited, or belongs to another user.</returns>
    public static HashSet<long>? FindSockets(int processId)
    {
        try
        {
            return [.. new DirectoryInfo($"/proc/{processId}/fd").EnumerateFileSystemInfos().Select(ReadInode).OfType<long>()];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static long? ReadInode(FileSystemInfo descriptor) =>
        descriptor.LinkTarget is { } target && target.StartsWith(SocketLink, StringComparison.Ordinal)
            ? long.Parse(target[SocketLink.Length..^1], CultureInfo.InvariantCulture)
            : null;

    /// <summary>The kernel prints an address as words of 32 bits in the machine's byte order.</summary>
    private static IPEndPoint ParseEndpoint(string text)
    {
        var parts = text.Split(':');
        var address = new IPAddress([.. parts[0].Chunk(8).SelectMany(word => BitConverter.GetBytes(ParseHex(word)))]);
        return new(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address, (int)ParseHex(parts[1]));
    }

    private static uint ParseHex(ReadOnlySpan<char> text) => uint.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
