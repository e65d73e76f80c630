using Microsoft.AspNetCore.Http;

namespace DemoApp.Lab.KubeApi.Http;

/// <summary>
/// Supports <c>/api/v1/watch/…</c> and <c>/apis/{group}/{version}/watch/…</c>. Kubernetes deprecated these paths in 1.11 but still serves
/// them, and Ruby's kubeclient uses no others.
/// </summary>
internal static class LegacyWatchPath
{
    /// <returns>The path without its <c>watch</c> segment, or null if it has none.</returns>
    public static string? StripPrefix(string path) => path.Split('/') switch
    {
        ["", "api", var version, "watch", _, ..] parts => $"/api/{version}/{string.Join('/', parts[4..])}",
        ["", "apis", var group, var version, "watch", _, ..] parts => $"/apis/{group}/{version}/{string.Join('/', parts[5..])}",
        _ => null,
    };

    /// <summary>Turns the watch of one object into a watch of its collection with a field selector.</summary>
    public static ApiPath ToCollectionWatch(HttpRequest request, ApiPath path)
    {
        if (path.IsCollection)
        {
            return path;
        }
        request.QueryString = request.QueryString.Add("fieldSelector", $"metadata.name={path.Name}");
        return path with { Name = "" };
    }
}
