using System.Net.Sockets;
using Microsoft.Extensions.Options;

namespace DemoApp.Kubernetes.Tunnels;

/// <summary>
/// A listening Unix socket in a folder that only this user can open. A loopback port would lend the user's rights in the cluster to every
/// account on the machine.
/// </summary>
internal sealed class PrivateSocket : IDisposable
{
    private readonly DirectoryInfo folder;
    private readonly Socket listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    /// <exception cref="OptionsValidationException">The temporary folder cannot hold a socket.</exception>
    public PrivateSocket()
    {
        try
        {
            folder = Directory.CreateTempSubdirectory("demoapp-");
            Endpoint = new(Path.Combine(folder.FullName, "redis.sock"));
            listener.Bind(Endpoint);
            listener.Listen();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException or SocketException)
        {
            Dispose();
            var variable = OperatingSystem.IsWindows() ? "TMP" : "TMPDIR";
            var problem = $"The port-forward cannot create its socket in {Path.GetTempPath()}. "
                + $"Set the environment variable {variable} to a folder that you can write to, with a path of at most 70 characters.";
            throw new OptionsValidationException(variable, typeof(PrivateSocket), [problem]);
        }
    }

    public UnixDomainSocketEndPoint Endpoint { get; }

    public ValueTask<Socket> AcceptAsync(CancellationToken ct) => listener.AcceptAsync(ct);

    public void Dispose()
    {
        listener.Dispose();
        if (Directory.Exists(folder?.FullName))
        {
            folder.Delete(recursive: true);
        }
    }
}
