using System.Collections.Frozen;
using System.Text.Json;
using Microsoft.Extensions.Primitives;

namespace DemoApp.Platform.Edge;

/// <summary>Recognizes the ways in which other APIs and tools ask for a plan, such as dryRun=All or validate_only.</summary>
internal static class DryRun
{
    private static readonly FrozenSet<string> Names = FrozenSet.Create(
        "validateonly", "validate", "validationonly", "dryrun", "dry", "plan", "planonly", "preview", "previewonly", "check", "checkonly",
        "checkmode", "whatif", "simulate", "noop", "pretend", "testonly");

    /// <summary>These values switch a dry run off. kubectl uses "none".</summary>
    private static readonly FrozenSet<string> Off = FrozenSet.Create(StringComparer.OrdinalIgnoreCase, "false", "0", "no", "off", "none");

    /// <summary>Ignores case and punctuation.</summary>
    public static bool IsName(string name) => Names.Contains(Normalize(name));

    /// <summary>Any value but an explicit "off" counts, also an empty one.</summary>
    public static bool IsAskedBy(string name, string? value) => IsName(name) && IsOn(value);

    public static bool IsAskedBy(string name, JsonElement value) => value.ValueKind != JsonValueKind.Null && IsAskedBy(name, $"{value}");

    /// <summary>Returns the name of the query parameter or header that asks for a dry run, or null.</summary>
    public static string? Find(HttpRequest request) =>
        (request.QueryString.HasValue ? Find(request.Query) : null) ?? FindInHeaders(request.Headers);

    public static string? Find(IEnumerable<KeyValuePair<string, StringValues>> fields) =>
        fields.FirstOrDefault(field => field.Value.Any(value => IsAskedBy(field.Key, value))).Key;

    /// <summary>Returns whether a page view must write nothing: it is a HEAD request, or asks for a dry run.</summary>
    public static bool IsReadOnly(this HttpContext http) => http.IsHeadRequest() || Find(http.Request) is not null;

    private static string? FindInHeaders(IHeaderDictionary headers)
    {
        foreach (var (name, value) in headers)
        {
            if (IsDryRunHeader(name) && IsOn(value))
            {
                return name;
            }
        }

        return headers.GetCommaSeparatedValues("Prefer").Select(preference => preference.Split('=', 2))
            .FirstOrDefault(parts => IsAskedBy(parts[0], parts.ElementAtOrDefault(1)))?[0];
    }

    /// <summary>
    /// Accepts only the unambiguous names, because gateways add headers such as X-Plan for their own purposes. Every header of every page
    /// view passes here, so the cheap test comes first.
    /// </summary>
    private static bool IsDryRunHeader(string name)
    {
        var mayMatch =
            name.Contains("dry", StringComparison.OrdinalIgnoreCase) || name.Contains("validate", StringComparison.OrdinalIgnoreCase);
        return mayMatch && Normalize(name) is "dryrun" or "xdryrun" or "validateonly" or "xvalidateonly";
    }

    private static string Normalize(string name) => string.Concat(name.Where(char.IsLetter).Select(char.ToLowerInvariant));

    private static bool IsOn(string? value) => !Off.Contains(value?.Trim() ?? "");
}
