using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Common;

namespace DemoApp.Tester.Servers;

/// <summary>A server that the user runs. The test only connects to it.</summary>
/// <param name="authorities">The certificates to trust for TLS. Without any, the system's are trusted.</param>
internal sealed class ExternalServer(RedisUrl url, X509Certificate2Collection? authorities = null) : IRedisServer
{
    public string Name => $"the server at {url}";

    public bool IsReplicated => false;

    public string? Password { get; init; }

    public Task StartAsync(CancellationToken ct) => Task.CompletedTask;

    public Task RestartAsync(bool losesData, CancellationToken ct) => Task.CompletedTask;

    public async Task<Stream> ConnectAsync(int cluster, CancellationToken ct)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(url.Host, url.Port, ct);
            var stream = new NetworkStream(socket, ownsSocket: true);
            if (!url.UsesTls)
            {
                return stream;
            }
            var tls = new SslStream(stream);
            await tls.AuthenticateAsClientAsync(new() { TargetHost = url.Host, CertificateChainPolicy = CreateChainPolicy() }, ct);
            return tls;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public ValueTask DisposeAsync() => default;

    private X509ChainPolicy? CreateChainPolicy()
    {
        if (authorities is null)
        {
            return null;
        }
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.AddRange(authorities);
        return policy;
    }
}
