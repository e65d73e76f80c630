using System.Net;
using System.Text.Json;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace DemoApp.Lab.Controllers;

internal static class Patches
{
    public static V1Patch Merge(object body) => new(body, V1Patch.PatchType.MergePatch);

    public static bool Is(this HttpOperationException e, HttpStatusCode code) => e.Response?.StatusCode == code;

    /// <summary>The server could not store a change. It says so in the log itself, once, and not for each who tries.</summary>
    public static bool IsDiskFull(this Exception e) =>
        (e as HttpOperationException)?.Is(HttpStatusCode.InsufficientStorage) == true
        || e is HttpRequestException { StatusCode: HttpStatusCode.InsufficientStorage };

    /// <summary>Returns whether a write was refused because somebody deleted its object or namespace, which is no defect.</summary>
    public static bool IsTargetDeleted(this Exception e) => e is HttpOperationException refused && refused.ReadStatus() switch
    {
        { Reason: "NotFound", Details.Name: not null } => true,
        { Details.Causes: { } causes } => causes.Any(cause => cause.Reason == "NamespaceTerminating"),
        _ => false,
    };

    /// <summary>Returns whether a patch that names a uid was refused because another object has that name now.</summary>
    public static bool IsTargetReplaced(this HttpOperationException e) =>
        e.ReadStatus()?.Details?.Causes?.Any(cause => cause.Field == "metadata.uid") == true;

    /// <summary>The server's own words, where it had some.</summary>
    public static string Said(this HttpOperationException e) => e.ReadStatus()?.Message ?? e.Message;

    /// <summary>The object is gone, or already there: what was wanted holds.</summary>
    public static async Task Unless(this Task call, HttpStatusCode expected)
    {
        try
        {
            await call;
        }
        catch (HttpOperationException e) when (e.Is(expected))
        {
            // Somebody else was faster.
        }
    }

    private static V1Status? ReadStatus(this HttpOperationException e)
    {
        try
        {
            return KubernetesJson.Deserialize<V1Status>(e.Response?.Content ?? "");
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
