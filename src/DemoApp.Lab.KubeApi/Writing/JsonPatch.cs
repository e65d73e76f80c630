using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using Microsoft.AspNetCore.JsonPatch.SystemTextJson;
using Microsoft.AspNetCore.JsonPatch.SystemTextJson.Exceptions;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>
/// Applies a JSON patch (RFC 6902) with ASP.NET Core's library. That has no path for the whole document, so the object is patched as a
/// field of a holder. Its <c>copy</c> fails for a string or a number, and its <c>test</c> for null and "", so both read with a move.
/// </summary>
internal static class JsonPatch
{
    private static readonly JsonSerializerOptions Options = new() { MaxDepth = JsonText.Deepest };

    /// <exception cref="ApiError">422 when a test or a path fails.</exception>
    public static JsonObject Apply(JsonObject target, JsonArray operations)
    {
        var holder = new JsonObject { ["root"] = target.DeepClone() };
        var copied = 0;
        foreach (var operation in operations.OfType<JsonObject>())
        {
            var (op, path) = (operation["op"].AsText(), ToPath(operation["path"]));
            switch (op)
            {
                case "add" or "remove" or "replace":
                    Run(holder, op, path, value: operation["value"]?.DeepClone());
                    break;
                case "move":
                    Run(holder, op, path, from: ToPath(operation["from"]));
                    break;
                case "copy":
                    // Each copy can double the object, so all of them together get the limit of a body.
                    var copy = Read(holder, ToPath(operation["from"]));
                    copied += copy?.ToJsonString().Length ?? 0;
                    Run(holder, "add", path, value: copied <= Body.Largest ? copy : throw Rejected());
                    break;
                case "test" when JsonNode.DeepEquals(Read(holder, path), operation["value"]):
                    break;
                default:
                    throw Rejected();
            }
        }
        return holder["root"]?.DeepClone() as JsonObject ?? throw Rejected();
    }

    public static ApiError Rejected() => new(422, "Invalid", "the server rejected our request due to an error in our request", []);

    /// <summary>The library skips an empty segment, so it would take <c>/metadata/labels/</c> for all labels.</summary>
    private static string ToPath(JsonNode? pointer) =>
        pointer.AsText()?.Split('/') is ["", .. var segments] && !segments.Contains("") ? $"/root{pointer.AsText()}" : throw Rejected();

    private static JsonNode? Read(JsonObject holder, string path)
    {
        Run(holder, "move", "/read", from: path);
        var value = holder["read"]?.DeepClone();
        Run(holder, "move", path, from: "/read");
        return value;
    }

    private static void Run(JsonObject holder, string op, string path, string? from = null, JsonNode? value = null)
    {
        // The library takes "-" for an array's last element, but it names the place after that one.
        var mustExist = op == "add" ? "" : from ?? path;
        if (mustExist.EndsWith("/-", StringComparison.Ordinal))
        {
            throw Rejected();
        }

        try
        {
            new JsonPatchDocument([new(op, path, from, value)], Options).ApplyTo(holder);
        }
        catch (Exception e) when (e is JsonPatchException or JsonException)
        {
            throw Rejected();
        }
    }
}
