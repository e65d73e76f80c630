using System.Text;
using DemoApp.Auth;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Http.Extensions;

namespace DemoApp.Features.LabAdmin.Kubectl;

/// <summary>The download of the lab's kubeconfig.</summary>
internal static class KubeconfigEndpoints
{
    private const string Yaml = "application/yaml";

    public static void MapKubeconfig(this IEndpointRouteBuilder app) => app
        .MapGet(KubectlSetup.DownloadPath, Download).RequireAuthorization(Presenter.Policy)
        .Produces<string>(StatusCodes.Status200OK, Yaml).ProducesProblem(StatusCodes.Status404NotFound)
        .WithTags("Lab").WithSummary("Returns a kubeconfig for the lab's simulated clusters.");

    private static IResult Download(HttpContext http)
    {
        if (http.RequestServices.GetService<LabDownloads>() is not { } lab)
        {
            return TypedResults.Problem(
                "These clusters are real, and DemoApp hands out no credentials for them. Use your own kubeconfig.",
                statusCode: StatusCodes.Status404NotFound, title: "No kubeconfig");
        }
        if (http.User.Token() is not null)
        {
            return TypedResults.Problem(
                "The kubeconfig is an administrator's, so it would give a cluster token more permissions than it has. Use the passcode.",
                statusCode: StatusCodes.Status403Forbidden, title: "Not allowed");
        }

        // kubectl sends no token over plain HTTP, so there it has to reach the API servers themselves.
        var request = http.Request;
        var kubeconfig = request.IsHttps ? lab.ComposeProxied(GetServer) : lab.ComposeDirect();
        http.Response.Headers.CacheControl = "no-store";
        return TypedResults.File(Encoding.UTF8.GetBytes(kubeconfig), Yaml, KubectlSetup.FileName);

        string GetServer(LabClusterAddress cluster) =>
            UriHelper.BuildAbsolute(request.Scheme, request.Host, request.PathBase, KubectlProxy.GetPath(cluster));
    }
}
