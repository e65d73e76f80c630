using System.Collections.Concurrent;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Addresses;

/// <summary>The application is connected to another Redis. The message has the whole cause, and needs no further advice.</summary>
internal sealed class OtherRedisException(string message) : AppTestException(message);

/// <summary>Finds a connection of the application to another Redis than the test's. It only reads /proc, and never connects.</summary>
/// <param name="allowed">The servers that the user has named.</param>
/// <param name="replaced">The servers in the settings that have got the test's address.</param>
internal sealed class ConnectionGuard(TestListener test, ServerSet allowed, ServerSet replaced)
{
    /// <summary>The test's variables cannot replace such an address, whatever its name is.</summary>
    public const string CodeWins =
        "A source that your code prefers to its environment variables, such as a key vault or a .env loader that overwrites, "
        + "wins over the test. Let the variables win.";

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
        if (table.Find(socket => inodes.Contains(socket.Inode) && IsForbidden(socket, table)) is { } forbidden)
        {
            throw new OtherRedisException(string.Join('\n', Describe(forbidden)));
        }
    }

    /// <param name="table">Has the listeners of this machine.</param>
    public bool IsForbidden(TcpSocket socket, IReadOnlyList<TcpSocket> table) => !socket.IsListening
        && !test.IsAt($"{socket.Remote.Address}", socket.Remote.Port) && LeadsToRedis(socket, table) && !allowed.Contains(socket.Remote);

    private IEnumerable<string> Describe(TcpSocket socket)
    {
        var server = socket.Remote;
        yield return $"The application is connected to {server}, which looks like a Redis of yours. The test has stopped it, "
            + "but what it sent until then has reached that server.";
        if (replaced.Contains(server))
        {
            yield return $"The test had replaced that address in your settings. {CodeWins}";
        }
        else
        {
            yield return "If a variable can set that address, add --env 'NAME={url}' or --env 'NAME={address}'.";
        }
        if (socket.StaysOnMachine)
        {
            yield return $"If the address is fixed, stop that Redis, and add --port {server.Port}.";
        }
        yield return $"If the application may use that server, add --allow {server}.";
    }

    private bool LeadsToRedis(TcpSocket socket, IReadOnlyList<TcpSocket> table)
    {
        if (AddressValue.UsualPorts.Contains(socket.Remote.Port))
        {
            return true;
        }
        // A client of the application may happen to get the port of a replaced server that is not running.
        if (replaced.Contains(socket.Remote) && !table.Any(listener => listener.Accepts(socket.Local)))
        {
            return true;
        }
        return socket.StaysOnMachine && table.Where(listener => listener.Accepts(socket.Remote))
            .Any(listener => listeners.GetOrAdd(listener.Inode, _ => RedisProcesses.Own(listener)));
    }
}
