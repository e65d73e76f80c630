using System.Collections.Frozen;
using System.Text.Json;
using DemoApp.Platform.Settings;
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

    /// <summary>Ignores case and punctuation. Any value but an explicit "off" counts, also an empty one.</summary>
    public static bool IsAskedBy(string name, string? value) => Names.Contains(Normalize(name)) && IsOn(value);

    public static bool IsAskedBy(string name, JsonElement value) => value.ValueKind != JsonValueKind.Null && IsAskedBy(name, $"{value}");

    /// <summary>Returns the name of the query parameter or header that asks for a dry run, or null.</summary>
    public static string? Find(HttpRequest request) =>
        (request.QueryString.HasValue ? Find(request.Query) : null) ?? FindInHeaders(request.Headers);

    public static string? Find(IEnumerable<KeyValuePair<string, StringValues>> fields) =>
        fields.FirstOrDefault(field => field.Value.Any(value => IsAskedBy(field.Key, value))).Key;

    public static string? Find(RequestBody body) =>
        body.Fields.FirstOrDefault(field => field.Value is not null && IsAskedBy(field.Name, field.Value))?.Name;

    /// <summary>Returns whether a page view must write nothing: it is a HEAD request, or asks for a dry run.</summary>
    public static bool IsReadOnly(this HttpContext http) => http.IsHeadRequest() || Find(http.Request) is not null;

    /// <summary>Returns the name of a query parameter that would ask for a dry run if it were spelt correctly, or null.</summary>
    public static string? FindMisspelt(IQueryCollection query) =>
        query.FirstOrDefault(parameter => IsMisspelt(Normalize(parameter.Key)) && parameter.Value.Any(IsOn)).Key;

    /// <summary>
    /// Most names are one letter away from an ordinary word, as plan is from play, so only swapped letters count as a typo in those.
    /// </summary>
    private static bool IsMisspelt(string word)
    {
        if (Names.Contains(word))
        {
            return false;
        }

        return Spelling.Distance(word, "validateonly") <= 2 || Spelling.Distance(word, "dryrun") == 1
            || Names.Any(name => HasSwappedLetters(word, name));
    }

    private static bool HasSwappedLetters(string word, string name) =>
        word.Length == name.Length && Spelling.Distance(word, name) <= 2 && word.Order().SequenceEqual(name.Order());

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

    public static bool IsOn(string? value) => !Off.Contains(value?.Trim() ?? "");
}
