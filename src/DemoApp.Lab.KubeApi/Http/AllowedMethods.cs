using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Http;

/// <summary>
/// Checks the HTTP method of a request. For built-in kinds, kube-apiserver rejects other methods, HEAD among them, before it looks up the
/// object. For custom resources it looks up the object first.
/// </summary>
internal static class AllowedMethods
{
    private static readonly string[] Object = ["GET", "PUT", "PATCH", "DELETE"];
    private static readonly string[] Subresources = ["GET", "PUT", "PATCH"];
    private static readonly string[] Collection = ["GET", "POST", "DELETE"];

    /// <exception cref="ApiError">405, or 404 for a write to custom resources across all namespaces.</exception>
    public static void Check(ApiPath path, string method)
    {
        if (path.Type is { IsCustom: true, Namespaced: true } && path.Namespace.Length == 0 && method is not ("GET" or "HEAD"))
        {
            throw ApiError.PageNotFound();
        }
        if (!path.Type.IsCustom && !For(path).Contains(method))
        {
            throw ApiError.MethodNotAllowed(path.Type, method);
        }
    }

    private static string[] For(ApiPath path) => path switch
    {
        { Subresource: "eviction" } => ["POST"],
        { Subresource: "finalize" } => ["PUT"],
        { Subresource.Length: > 0 } => Subresources,
        { IsCollection: false } => Object,
        { Type.Namespaced: true, Namespace: "" } => ["GET"],
        { Type: { Group: "", Kind: "Namespace" } } => ["GET", "POST"],
        _ => Collection,
    };
}
