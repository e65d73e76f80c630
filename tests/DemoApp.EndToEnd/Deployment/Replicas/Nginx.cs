using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Replicas;

/// <summary>nginx of Debian in front of one program, with as little configuration as people begin with.</summary>
internal sealed class Nginx : IAsyncDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-nginx-").FullName;
    private readonly System.Diagnostics.Process process;
    private readonly Lines lines;

    private Nginx(string location)
    {
        using (var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp))
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
            Address = new($"http://127.0.0.1:{((IPEndPoint)socket.LocalEndPoint!).Port}");
        }
        var file = Path.Combine(folder, "nginx.conf");
        File.WriteAllText(file, $$"""
            daemon off;
            pid {{folder}}/pid;
            error_log stderr;
            events { worker_connections 256; }
            http {
              access_log off;
              client_body_temp_path {{folder}}/body;
              proxy_temp_path {{folder}}/proxy;
              fastcgi_temp_path {{folder}}/fastcgi;
              uwsgi_temp_path {{folder}}/uwsgi;
              scgi_temp_path {{folder}}/scgi;
              map $http_upgrade $connection_upgrade { default upgrade; '' ''; }
              server {
                listen 127.0.0.1:{{Address.Port}};
                {{location}}
              }
            }
            """);
        process = Tool.Start("nginx", ["-p", folder, "-c", file, "-e", "stderr"]);
        lines = new(process);
    }

    public Uri Address { get; }

    /// <param name="location">The one block that leads to the program.</param>
    public static async Task<Nginx> StartAsync(string location, string path = "/livez")
    {
        var nginx = new Nginx(location);
        using var http = new HttpClient();
        await Until.SeenAsync("nginx", async () =>
        {
            try
            {
                using var answer = await http.GetAsync(new Uri(nginx.Address, path));
                return (int)answer.StatusCode;
            }
            catch (HttpRequestException)
            {
                return 0;
            }
        }, status => status == 200);
        return nginx;
    }

    public async ValueTask DisposeAsync()
    {
        process.Signal(PosixSignal.SIGTERM);
        await process.WaitForExitAsync();
        lines.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
