using System.Net;
using System.Net.Sockets;
using DemoApp.EndToEnd.Deployment.RealClusters;
using DemoApp.EndToEnd.Deployment.Replicas;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Workshop;

/// <summary>A lab behind nginx, which ends TLS, and a participant who has downloaded its kubeconfig there.</summary>
internal sealed class HttpsLab(DemoProgram program) : IAsyncDisposable
{
    private Nginx? nginx;

    public DemoProgram Program => program;

    public string Address { get; private set; } = "";

    /// <summary>The participant's home folder is the program's, and their system trusts the proxy's authority.</summary>
    public Dictionary<string, string> Environment => new()
    {
        ["HOME"] = program.Folder,
        ["KUBECONFIG"] = Download,
        ["SSL_CERT_FILE"] = Authority,
    };

    private string Download => Path.Combine(program.Folder, "Downloads", "demoapp-lab.yaml");

    private string Authority => Path.Combine(program.Folder, "ca.crt");

    public static async Task<HttpsLab> StartAsync(string pace)
    {
        PathTools.Require("curl", "kubectl", "nginx");
        var lab = new HttpsLab(await DemoProgram.StartAsync(pace, "--ForwardedHeaders:KnownProxies=127.0.0.1"));
        try
        {
            await lab.ConnectAsync();
            return lab;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs lines in Bash, and stops at the first one that fails.</summary>
    public Task<ToolAnswer> ShellAsync(string lines) =>
        Tool.RunAsync("bash", ["-ec", $"cd ~\n{lines}"], TimeSpan.FromMinutes(3), Environment);

    public async ValueTask DisposeAsync()
    {
        await (nginx?.DisposeAsync() ?? ValueTask.CompletedTask);
        await program.DisposeAsync();
    }

    private static int FindFreePort()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }

    private async Task ConnectAsync()
    {
        TestAuthority.Write(program.Folder);
        var port = FindFreePort();
        Address = $"https://127.0.0.1:{port}";
        nginx = await Nginx.StartAsync($$"""
            listen 127.0.0.1:{{port}} ssl;
            ssl_certificate {{program.Folder}}/server.crt;
            ssl_certificate_key {{program.Folder}}/server.key;
            location / {
              proxy_pass http://{{program.Address.Authority}};
              proxy_http_version 1.1;
              proxy_request_buffering off;
              proxy_set_header Host $http_host;
              proxy_set_header X-Forwarded-For $remote_addr;
              proxy_set_header X-Forwarded-Proto $scheme;
              proxy_set_header Upgrade $http_upgrade;
              proxy_set_header Connection $connection_upgrade;
            }
            """);
        string[] arguments =
        [
            "--fail", "--cacert", Authority, "--create-dirs", "--output", Download,
            "--header", $"Authorization: Bearer {DemoProgram.Passcode}", $"{Address}/api/v1/lab/kubeconfig",
        ];
        (await Tool.RunAsync("curl", arguments)).Succeeded();
    }
}
