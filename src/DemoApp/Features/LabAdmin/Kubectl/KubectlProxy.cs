using System.Net;
using System.Security.Cryptography.X509Certificates;
using DemoApp.Lab.Hosting;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;
using Yarp.ReverseProxy.Forwarder;
using Yarp.ReverseProxy.Transforms;
using Yarp.ReverseProxy.Transforms.Builder;

namespace DemoApp.Features.LabAdmin.Kubectl;

/// <summary>Forwards <c>/k8s/CLUSTER</c> to the lab's API servers, so that one HTTPS address carries both the pages and kubectl.</summary>
internal static partial class KubectlProxy
{
    public const string Prefix = "/k8s";
    private const string Bearer = "Bearer ";

    /// <summary>A watch or a shell may be silent for hours. The upgrade to SPDY exists only in HTTP/1.1.</summary>
    private static readonly ForwarderRequestConfig Requests =
        new() { ActivityTimeout = Timeout.InfiniteTimeSpan, Version = HttpVersion.Version11 };

    public static void AddKubectlProxy(this WebApplicationBuilder builder)
    {
        builder.Services.AddHttpForwarder();
        builder.Services.AddKeyedSingleton(Prefix, (services, _) => CreateClient(services.GetRequiredService<LabDownloads>()));
        // YARP logs every request, and warns of every watch that ends with Ctrl-C.
        builder.Logging.AddFilter("Yarp", LogLevel.Error);
    }

    /// <summary>
    /// Takes kubectl's requests out of the pipeline. The later middleware would limit and rewrite their bodies, and would count their
    /// tokens as wrong passcodes.
    /// </summary>
    public static void UseKubectlProxy(this WebApplication app)
    {
        if (app.Services.GetService<LabDownloads>() is not { } lab)
        {
            app.Map(Prefix, branch => branch.Run(http => RefuseAsync(
                http, HttpStatusCode.NotFound, "DemoApp forwards only to its simulated clusters. Use your own kubeconfig.")));
            return;
        }

        var client = app.Services.GetRequiredKeyedService<HttpMessageInvoker>(Prefix);
        app.MapWhen(http => http.Request.Path.StartsWithSegments(Prefix), branch =>
        {
            branch.Use((http, next) => AdmitAsync(http, next, lab));
            branch.Use(ExplainFailureAsync);
            branch.UseRouting();
            branch.UseEndpoints(endpoints =>
            {
                foreach (var cluster in lab.Clusters)
                {
                    MapCluster(endpoints, cluster, client);
                }
            });
        });
    }

    public static string GetPath(LabClusterAddress cluster) => $"{Prefix}/{cluster.Name}";

    /// <summary>YARP answers a failure with an empty 502, of which kubectl can say nothing.</summary>
    public static async Task ExplainFailureAsync(HttpContext http, RequestDelegate next)
    {
        await next(http);
        var isAwaited = !http.Response.HasStarted && !http.RequestAborted.IsCancellationRequested;
        if (isAwaited && http.GetForwarderErrorFeature()?.Exception?.GetBaseException() is { } error)
        {
            var logger = http.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(KubectlProxy));
            Log.NotForwarded(logger, error.Message);
            await RefuseAsync(http, (HttpStatusCode)http.Response.StatusCode, $"The lab's API server did not answer: {error.Message}");
        }
    }

    private static void MapCluster(IEndpointRouteBuilder endpoints, LabClusterAddress cluster, HttpMessageInvoker client)
    {
        var path = GetPath(cluster);
        var transformer = endpoints.ServiceProvider.GetRequiredService<ITransformBuilder>().Create(transforms => transforms
            .AddPathRemovePrefix(path).AddRequestHeaderRemove(HeaderNames.Cookie)
            .AddRequestTransform(ShareConnectionAsync).AddResponseTransform(StartStreamAsync));
        endpoints.MapForwarder($"{path}/{{**path}}", cluster.KubernetesApi.AbsoluteUri, Requests, transformer, client);
    }

    private static Task AdmitAsync(HttpContext http, RequestDelegate next, LabDownloads lab)
    {
        if (!HasToken(http.Request, lab))
        {
            http.Response.Headers.WWWAuthenticate = "Bearer";
            return RefuseAsync(
                http, HttpStatusCode.Unauthorized, "The token is missing or has ended. Download the kubeconfig from DemoApp's console.");
        }
        if (!lab.Clusters.Any(cluster => http.Request.Path.StartsWithSegments(GetPath(cluster))))
        {
            var paths = lab.Clusters.Select(cluster => $"{http.Request.PathBase}{GetPath(cluster)}");
            return RefuseAsync(http, HttpStatusCode.NotFound, $"Begin the path with {string.Join(" or ", paths)}.");
        }

        // The API server has its own limit, and names it in a Status.
        http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null;
        return next(http);
    }

    private static bool HasToken(HttpRequest request, LabDownloads lab) =>
        request.Headers.Authorization is [{ } header] && header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase)
        && lab.HasIssued(header[Bearer.Length..]);

    /// <summary>With HTTP/1.1 each watch would need its own TLS handshake, and a busy machine cannot finish hundreds in time.</summary>
    private static ValueTask ShareConnectionAsync(RequestTransformContext context)
    {
        if (!context.HttpContext.Request.Headers.ContainsKey(HeaderNames.Upgrade))
        {
            context.ProxyRequest.Version = HttpVersion.Version20;
        }

        return ValueTask.CompletedTask;
    }

    /// <summary>Sends the headers of a watch before its first event, and tells nginx not to buffer the events.</summary>
    private static async ValueTask StartStreamAsync(ResponseTransformContext context)
    {
        if (context.ProxyResponse is { StatusCode: HttpStatusCode.OK, Content.Headers.ContentLength: null })
        {
            context.HttpContext.Response.Headers["X-Accel-Buffering"] = "no";
            await context.HttpContext.Response.Body.FlushAsync(context.CancellationToken);
        }
    }

    /// <summary>Answers with a Kubernetes Status, whose message kubectl prints.</summary>
    private static Task RefuseAsync(HttpContext http, HttpStatusCode code, string message)
    {
        http.Response.StatusCode = (int)code;
        return http.Response.WriteAsJsonAsync(
            new { kind = "Status", apiVersion = "v1", status = "Failure", message, reason = $"{code}", code = (int)code });
    }

    private static HttpMessageInvoker CreateClient(LabDownloads lab) => new(new SocketsHttpHandler
    {
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        EnableMultipleHttp2Connections = true,
        SslOptions =
        {
            CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                CustomTrustStore = { X509Certificate2.CreateFromPem(lab.AuthorityPem) },
            },
        },
    });

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "A request of kubectl could not be forwarded to the lab: {Why}")]
        public static partial void NotForwarded(ILogger logger, string why);
    }
}
