using System.Globalization;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Security;

/// <summary>What the process listens on and watches, as the kernel says.</summary>
[Collection(Labs.Process)]
public sealed partial class ListeningTests(ProcessLab shared) : SharedLabTests(shared)
{
    private const string Listens = "0A";

    [Fact]
    public async Task Process_WithALab_ListensOnThisMachineOnly()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The kernel's tables are read from /proc.");
        await Lab.DoAsync("""{"kind":"federate"}""");
        var kubeconfig = await File.ReadAllTextAsync(Lab.Kubeconfig, TestContext.Current.CancellationToken);
        int[] named =
        [
            Lab.Address.Port, .. Lab.TestdbPorts,
            .. Server().Matches(kubeconfig).Select(server => int.Parse(server.Groups[1].Value, CultureInfo.InvariantCulture)),
        ];

        var listening = Sockets(Lab.Process.Id).ToArray();

        Assert.All(listening, socket => Assert.True(socket.IsLocal, $"port {socket.Port} is open to others"));
        var ports = listening.Select(socket => socket.Port).ToHashSet();
        Assert.All(named, port => Assert.Contains(port, ports));
    }

    [Fact]
    public async Task Process_WithClustersOfItsOwn_ListensOnItsOneAddress()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The kernel's tables are read from /proc.");
        await using var program = await Lab.LaunchReplicaAsync();
        Assert.Equal([program.Address.Port], Sockets(program.Process.Id).Select(socket => socket.Port));
    }

    /// <summary>A watched settings file is a watch on each folder of a checkout, which uses up a limit of the kernel.</summary>
    [Fact]
    public void Process_InACheckout_WatchesNoFolder()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The kernel's tables are read from /proc.");
        Assert.DoesNotContain("anon_inode:inotify", OpenFiles(Lab.Process.Id));
    }

    private static IEnumerable<string?> OpenFiles(int process) =>
        Directory.EnumerateFiles($"/proc/{process}/fd").Select(file => new FileInfo(file).LinkTarget);

    private static IEnumerable<(int Port, bool IsLocal)> Sockets(int process)
    {
        var own = OpenFiles(process).OfType<string>().Where(file => file.StartsWith("socket:", StringComparison.Ordinal)).Select(file => file[8..^1])
            .ToHashSet();
        foreach (var line in File.ReadLines($"/proc/{process}/net/tcp").Concat(File.ReadLines($"/proc/{process}/net/tcp6")).Skip(1))
        {
            var cells = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (cells.Length > 9 && cells[3] == Listens && own.Contains(cells[9]))
            {
                var address = cells[1].Split(':');
                yield return (int.Parse(address[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture),
                    address[0] is [_, _, '0', '0', '0', '0', '7', 'F'] // 127.0.0.n
                        or "00000000000000000000000001000000" or "0000000000000000FFFF00000100007F");
            }
        }
    }

    [GeneratedRegex(@"server: https://127\.0\.0\.1:(\d+)")]
    private static partial Regex Server();
}
