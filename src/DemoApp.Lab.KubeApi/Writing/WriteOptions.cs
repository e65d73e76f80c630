using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>
/// The query of a write: whether it is only tried, and what becomes of unknown fields (CreateOptions, UpdateOptions, PatchOptions).
/// </summary>
internal sealed record WriteOptions(bool DryRun, string FieldValidation)
{
    /// <exception cref="ApiError">422 for a value that is not offered.</exception>
    public static WriteOptions Of(HttpRequest request)
    {
        var kind = request.Method switch { "POST" => "CreateOptions", "PUT" => "UpdateOptions", "PATCH" => "PatchOptions",
            _ => "DeleteOptions" };
        var (dryRun, validation) = (request.Query["dryRun"].ToString(), request.Query["fieldValidation"].ToString());
        if (dryRun is not ("" or "All"))
        {
            throw ApiError.InvalidOptions(kind, FieldError.NotSupported("dryRun", $"[]string{{\"{dryRun}\"}}", "All"));
        }
        if (validation is not ("" or "Ignore" or "Warn" or "Strict"))
        {
            throw ApiError.InvalidOptions(
                kind, FieldError.NotSupported("fieldValidation", $"\"{validation}\"", "", "Ignore", "Strict", "Warn"));
        }
        if (request.Query["force"].Count > 0 && request.Method == "PATCH"
            && Body.MediaType(request) != "application/apply-patch+yaml")
        {
            throw ApiError.InvalidOptions(kind, FieldError.Forbidden("force", "may not be specified for non-apply patch"));
        }
        return new(dryRun == "All", validation);
    }

    /// <summary>The keys that the body gives more than once: filled while it is read.</summary>
    public List<string> Duplicates { get; } = [];

    /// <summary>Refuses unknown fields and keys given twice (Strict), says so (Warn, the default), or nothing (Ignore).</summary>
    public Action<IReadOnlyList<string>> Unknown(HttpContext http, ResourceType type) => fields =>
    {
        string[] found = [.. Duplicates, .. fields.Select(field => $"unknown field \"{field}\"")];
        if (FieldValidation == "Strict" && found.Length > 0)
        {
            if (Body.MediaType(http.Request) == "application/yaml" && Duplicates.Count > 0)
            {
                found = [YamlText.FormatDuplicates(Duplicates), .. found[Duplicates.Count..]];
            }
            throw ApiError.CannotRead(type, $"strict decoding error: {string.Join(", ", found)}");
        }
        foreach (var one in FieldValidation == "Ignore" ? [] : found)
        {
            http.Warn(one);
        }
    };
}
