using System.Security.Cryptography;
using System.Text;
using DemoApp.Kubernetes.Kubeconfigs;
using k8s.Exceptions;

namespace DemoApp.Kubernetes;

/// <summary>
/// The connection to one API server. It is replaced when the kubeconfig's address, trust or credentials have changed.
/// </summary>
internal sealed class ClusterClient : IDisposable
{
    private readonly ClusterConfig config;
    private volatile ApiConnection? current;
    private CancellationTokenSource reconnected = new();
    private string? madeOf;

    /// <exception cref="KubeConfigException">There is no such kubeconfig, or it has no such context.</exception>
    public ClusterClient(ClusterConfig config)
    {
        this.config = config;
        if (config.HasKubernetes)
        {
            var address = Read();
            (current, madeOf) = (new(address, config.CreateHandler), Fingerprint(address));
        }
    }

    public ApiConnection Current => current ?? throw new ApiAnswerException("DemoApp runs without Kubernetes");

    /// <summary>To be called while the server cannot be reached or knows nobody: it looks whether that has a reason here.</summary>
    /// <param name="isNobody">The server knows nobody: a token that is remembered may have been taken back.</param>
    public void Renew(bool isNobody)
    {
        try
        {
            var address = Read();
            if (Fingerprint(address) is var now && now != madeOf)
            {
                // What still waits on the old one ends by itself, or at the next reconnect.
                (current, madeOf) = (new(address, config.CreateHandler), now);
                return;
            }
            if (isNobody)
            {
                Current.Forget();
            }
            foreach (var authority in address.Read.SslCaCerts ?? [])
            {
                authority.Dispose();
            }
        }
        catch (Exception e) when (e is KubeConfigException or IOException or UnauthorizedAccessException or CryptographicException)
        {
            // It is being exchanged just now.
        }
    }

    /// <summary>Returns a source that is cancelled with the token, or by the next <see cref="Reconnect"/>.</summary>
    public CancellationTokenSource CancelOnReconnect(CancellationToken ct) =>
        CancellationTokenSource.CreateLinkedTokenSource(ct, Volatile.Read(ref reconnected).Token);

    /// <summary>Restarts the watches after an outage, because they may be backing off or waiting on a dead connection.</summary>
    public void Reconnect() => Interlocked.Exchange(ref reconnected, new()).Cancel();

    public void Dispose() => current?.Dispose();

    private ClusterAddress Read() => KubeconfigFile.Read(config.Kubeconfig, config.Context);

    private static string Fingerprint(ClusterAddress address)
    {
        var read = address.Read;
        string?[] parts =
        [
            read.Host, read.TlsServerName, address.Proxy?.OriginalString, read.AccessToken, read.Username, read.Password,
            read.ClientCertificateData, read.ClientCertificateKeyData,
            TextOf(read.ClientCertificateFilePath), TextOf(read.ClientKeyFilePath), $"{read.SkipTlsVerify}",
            .. address.TokenSource,
            .. read.SslCaCerts?.Select(one => one.Thumbprint) ?? [],
        ];
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts))));
    }

    private static string? TextOf(string? file) => string.IsNullOrEmpty(file) ? null : File.ReadAllText(file);
}
