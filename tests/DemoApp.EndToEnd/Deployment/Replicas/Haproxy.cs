using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Replicas;

/// <summary>haproxy of Debian in front of several programs, as an Ingress stands in front of pods: round robin, no stickiness.</summary>
internal sealed class Haproxy : IAsyncDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-haproxy-").FullName;
    private readonly System.Diagnostics.Process process;
    private readonly Lines lines;

    private Haproxy(IReadOnlyList<DemoProgram> programs)
    {
        (Retrying, Strict) = (Free(), Free());
        var file = Path.Combine(folder, "haproxy.cfg");
        File.WriteAllText(file, Text(programs));
        process = Tool.Start("haproxy", ["-db", "-f", file]);
        lines = new(process);
    }

    /// <summary>Asks the next replica when one is gone, as an Ingress does for what may be asked twice.</summary>
    public Uri Retrying { get; }

    /// <summary>Asks once: what a replica loses is lost.</summary>
    public Uri Strict { get; }

    public static async Task<Haproxy> StartAsync(IReadOnlyList<DemoProgram> programs)
    {
        var haproxy = new Haproxy(programs);
        using var http = new HttpClient();
        foreach (var address in new[] { haproxy.Retrying, haproxy.Strict })
        {
            await Until.SeenAsync("haproxy", () => StatusAsync(http, address), status => status == 200);
        }
        return haproxy;
    }

    public async ValueTask DisposeAsync()
    {
        process.Signal(PosixSignal.SIGTERM);
        await process.WaitForExitAsync();
        lines.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private static async Task<int> StatusAsync(HttpClient http, Uri address)
    {
        try
        {
            using var answer = await http.GetAsync(new Uri(address, "/readyz"));
            return (int)answer.StatusCode;
        }
        catch (HttpRequestException)
        {
            return 0;
        }
    }

    private string Text(IReadOnlyList<DemoProgram> programs) => $"""
        global
          maxconn 1000
        defaults
          mode http
          timeout connect 1s
          timeout check 5s
          timeout client 30s
          timeout server 30s
          timeout tunnel 1h
          balance roundrobin
          option httpchk GET /readyz
          option forwardfor
          option redispatch 1
          default-server check inter 300ms fall 1 rise 1
        listen retrying
          bind 127.0.0.1:{Retrying.Port}
          retries 3
          retry-on conn-failure empty-response response-timeout
          http-request disable-l7-retry if METH_POST
          http-request set-header X-Forwarded-Proto https
        {Servers(programs)}
        listen strict
          bind 127.0.0.1:{Strict.Port}
          retries 0
        {Servers(programs)}

        """;

    private static string Servers(IReadOnlyList<DemoProgram> programs) => string.Join(
        '\n', programs.Select((program, n) => string.Create(CultureInfo.InvariantCulture, $"  server replica{n} 127.0.0.1:{program.Address.Port}")));

    private static Uri Free()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return new($"http://127.0.0.1:{((IPEndPoint)socket.LocalEndPoint!).Port}");
    }
}
