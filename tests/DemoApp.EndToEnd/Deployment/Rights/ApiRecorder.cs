using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Rights;

/// <summary>Stands between a program and an API server, hands every byte on and keeps what was asked, as RBAC names it.</summary>
internal sealed class ApiRecorder : IAsyncDisposable
{
    public const string Reason = "denied by the policy change-freeze";

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource end = new();
    private readonly X509Certificate2 certificate = OwnCertificate();
    private readonly Uri server;
    private readonly X509ChainPolicy trust;
    private readonly Task accepting;

    /// <param name="authority">The certificate the server's own is signed with, as a kubeconfig has it.</param>
    public ApiRecorder(Uri server, string authority)
    {
        this.server = server;
        trust = new() { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPem(Encoding.ASCII.GetString(Convert.FromBase64String(authority)));
        listener.Start();
        accepting = AcceptAsync();
    }

    public string Address => $"https://127.0.0.1:{((IPEndPoint)listener.LocalEndpoint).Port}";

    public ConcurrentDictionary<AskedRight, int> Asked { get; } = [];

    /// <summary>The writes and execs in their order, including refused ones. Dry runs are left out.</summary>
    public ConcurrentQueue<AskedRight> Writes { get; } = [];

    /// <summary>Returns the status with which to refuse a write instead of passing it on, or null.</summary>
    public Func<AskedRight, HttpStatusCode?> Refuse { get; set; } = _ => null;

    /// <summary>Starts a recorder for one of the lab's clusters, and points the kubeconfig at it.</summary>
    public static async Task<ApiRecorder> StartAsync(DemoProgram lab, string kubeconfig, string cluster)
    {
        var recorder = new ApiRecorder(new Uri(await Field("server")), await Field("certificate-authority-data"));
        await Config("unset", $"clusters.{cluster}.certificate-authority-data");
        await Config("set-cluster", cluster, $"--server={recorder.Address}", "--insecure-skip-tls-verify=true");
        return recorder;

        Task<string> Field(string name) => Config("view", "--raw", "-o", $"jsonpath={{.clusters[?(@.name==\"{cluster}\")].cluster.{name}}}");

        async Task<string> Config(params string[] arguments) =>
            (await lab.KubectlAsync(["--kubeconfig", kubeconfig, "config", .. arguments])).Succeeded().Output;
    }

    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await accepting;
        listener.Stop();
        certificate.Dispose();
        end.Dispose();
    }

    private async Task AcceptAsync()
    {
        var open = new List<Task>();
        try
        {
            while (true)
            {
                open.Add(ServeAsync(await listener.AcceptTcpClientAsync(end.Token)));
            }
        }
        catch (Exception e) when (e is OperationCanceledException or SocketException)
        {
            await Task.WhenAll(open);
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using (client)
        using (var upstream = new TcpClient())
        {
            try
            {
                await using var near = new SslStream(client.GetStream());
                await near.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificate = certificate }, end.Token);
                await upstream.ConnectAsync(server.Host, server.Port, end.Token);
                await using var far = new SslStream(upstream.GetStream());
                await far.AuthenticateAsClientAsync(new SslClientAuthenticationOptions { TargetHost = server.Host, CertificateChainPolicy = trust }, end.Token);
                await Task.WhenAny(far.CopyToAsync(near, end.Token), RequestsAsync(near, far));
            }
            catch (Exception e) when (e is IOException or OperationCanceledException or SocketException)
            {
                // One side has left.
            }
        }
    }

    /// <summary>Reads the head of each request; bodies are counted by their Content-Length, and after an upgrade nothing is read.</summary>
    private async Task RequestsAsync(Stream near, Stream far)
    {
        var (head, buffer, body, upgraded) = (new StringBuilder(), new byte[16 * 1024], 0L, false);
        HttpStatusCode? refusal = null;
        while (await near.ReadAsync(buffer, end.Token) is > 0 and var count)
        {
            for (var i = 0; i < count && !upgraded; i++)
            {
                if (body > 0)
                {
                    body--;
                    continue;
                }
                head.Append((char)buffer[i]);
                if (head.Length >= 4 && head.ToString(head.Length - 4, 4) == "\r\n\r\n")
                {
                    (body, upgraded, refusal) = Keep(head.ToString());
                    head.Clear();
                }
            }
            if (refusal is not { } status)
            {
                await far.WriteAsync(buffer.AsMemory(0, count), end.Token);
            }
            else if (body == 0)
            {
                var json = $$"""{"kind":"Status","apiVersion":"v1","status":"Failure","message":"{{Reason}}","code":{{(int)status}}}""";
                var headers = $"Content-Type: application/json\r\nContent-Length: {json.Length}\r\nConnection: close";
                await near.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {(int)status} {status}\r\n{headers}\r\n\r\n{json}"), end.Token);
                return;
            }
        }
    }

    private (long Body, bool Upgraded, HttpStatusCode? Refusal) Keep(string head)
    {
        var lines = head.Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        var headers = lines.Skip(1).Select(line => line.Split(": ", 2)).ToDictionary(h => h[0].ToLowerInvariant(), h => h[^1]);
        var first = lines[0].Split(' ');
        HttpStatusCode? refusal = null;
        if (AskedRight.Of(first[0], first[1]) is { } asked)
        {
            Asked.AddOrUpdate(asked, 1, (_, n) => n + 1);
            if ((first[0] != "GET" || asked.Resource == "pods/exec") && !first[1].Contains("dryRun=", StringComparison.Ordinal))
            {
                Writes.Enqueue(asked);
                refusal = Refuse(asked);
            }
        }
        var body = headers.TryGetValue("content-length", out var length) ? long.Parse(length, CultureInfo.InvariantCulture) : 0;
        return (body, headers.ContainsKey("upgrade"), refusal);
    }

    private static X509Certificate2 OwnCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        using var made = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, new DateTimeOffset(2099, 1, 1, 0, 0, 0, TimeSpan.Zero));
        return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), null);
    }
}
