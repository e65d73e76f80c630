using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Processes;

/// <summary>Recognises a Redis or Valkey server among Linux's processes, without connecting to it.</summary>
internal static partial class RedisProcesses
{
    public static bool Own(TcpSocket listener) => ProcessFamily.ListIds().Where(IsServer).Any(id => Owns(id, listener));

    /// <summary>Whether a server's process title, such as <c>redis-server 127.0.0.1:7000</c>, has that port.</summary>
    public static bool HasPort(string title, int port) =>
        TitlePort().Match(title).Groups["port"].Value == port.ToString(CultureInfo.InvariantCulture);

    private static bool IsServer(int id) => ServerName().IsMatch(Read(id, "comm"));

    /// <summary>A system's Redis usually runs as another user, so that only its title can be read.</summary>
    private static bool Owns(int id, TcpSocket listener) =>
        TcpTable.FindSockets(id)?.Contains(listener.Inode) ?? HasPort(Read(id, "cmdline"), listener.Local.Port);

    private static string Read(int id, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/{file}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // It has exited meanwhile.
            return "";
        }
    }

    [GeneratedRegex(@"\A(redis|valkey)\d*-(server|sentinel)")]
    private static partial Regex ServerName();

    [GeneratedRegex(@"\A\S+ \S*:(?<port>\d+)")]
    private static partial Regex TitlePort();
}
