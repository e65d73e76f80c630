using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Addresses;

/// <summary>The application is connected to another Redis. The message has the whole cause, and needs no further advice.</summary>
internal sealed class OtherRedisException(string message) : AppTestException(message);

/// <summary>Finds a connection of the application to another Redis than the test's. It only reads /proc, and never connects.</summary>
/// <param name="listen">Where the test's proxies listen.</param>
/// <param name="ports">The proxies'.</param>
/// <param name="allowed">The servers that the user has named.</param>
internal sealed class ConnectionGuard(IPAddress listen, IReadOnlyCollection<int> ports, IReadOnlyCollection<DnsEndPoint> allowed)
{
    /// <summary>The test's variables cannot replace such an address, whatever its name is.</summary>
    public const string CodeWins =
        "A source that your code adds, such as a key vault, a late AddJsonFile or a .env loader, can win over every variable. "
        + "Add the environment variables after it, as with AddEnvironmentVariables().";

    /// <summary>It keeps every address that a name has had, because a connection outlives its DNS record.</summary>
    private readonly ConcurrentDictionary<IPEndPoint, bool> resolved = new();

    /// <summary>Whether a Redis process has the listener, by its inode.</summary>
    private readonly ConcurrentDictionary<long, bool> listeners = new();

    /// <param name="processIds">Those of the application.</param>
    /// <exception cref="OtherRedisException">One of them is connected to another Redis.</exception>
    public void Check(IEnumerable<int> processIds)
    {
        var inodes = processIds.SelectMany(id => TcpTable.FindSockets(id) ?? []).ToHashSet();
        if (inodes.Count == 0)
        {
            return;
        }
        var table = TcpTable.Read();
        if (table.Find(socket => inodes.Contains(socket.Inode) && IsForbidden(socket, table)) is { Remote: var server })
        {
            throw new OtherRedisException(
                $"The application is connected to {server}, which looks like a Redis of yours. The test has stopped it, "
                + "but what it sent until then has reached that server.\n"
                + "If a variable can set that address, add --env 'NAME={address}' or --env 'NAME={url}'. "
                + $"If the application may use that server, add --allow {server}.\n{CodeWins}");
        }
    }

    /// <param name="table">Has the listeners of this machine.</param>
    public bool IsForbidden(TcpSocket socket, IReadOnlyList<TcpSocket> table) =>
        !socket.IsListening && !LeadsToTest(socket) && LeadsToRedis(socket, table) && !IsAllowed(socket.Remote);

    private static IPAddress[] Resolve(string host)
    {
        try
        {
            return IPAddress.TryParse(host, out var address) ? [address] : Dns.GetHostAddresses(host);
        }
        catch (Exception e) when (e is SocketException or ArgumentException)
        {
            return [];
        }
    }

    private bool LeadsToTest(TcpSocket socket)
    {
        if (!ports.Contains(socket.Remote.Port))
        {
            return false;
        }
        return listen.Equals(IPAddress.Any)
            ? socket is { StaysOnMachine: true, Remote.AddressFamily: AddressFamily.InterNetwork }
            : listen.Equals(socket.Remote.Address);
    }

    private bool LeadsToRedis(TcpSocket socket, IReadOnlyList<TcpSocket> table)
    {
        if (AddressValue.UsualPorts.Contains(socket.Remote.Port))
        {
            return true;
        }
        return socket.StaysOnMachine && table.Where(listener => listener.Accepts(socket.Remote))
            .Any(listener => listeners.GetOrAdd(listener.Inode, _ => RedisProcesses.Own(listener)));
    }

    private bool IsAllowed(IPEndPoint remote)
    {
        if (!resolved.ContainsKey(remote))
        {
            foreach (var address in allowed.Where(server => server.Port == remote.Port).SelectMany(server => Resolve(server.Host)))
            {
                resolved[new(address, remote.Port)] = true;
            }
        }
        return resolved.ContainsKey(remote);
    }
}
