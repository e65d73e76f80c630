using Microsoft.AspNetCore.Mvc.ApiExplorer;

namespace DemoApp.Platform.OpenApi;

/// <summary>Names each call after its method and route, so that a generated client's names last as long as the routes do.</summary>
internal static class OperationIds
{
    private const string Prefix = "api/v1/";

    /// <returns>For example <c>getOperations</c>, <c>getOperationsById</c> or <c>postOperationsCancel</c>.</returns>
    public static string From(ApiDescription call)
    {
        var segments = call.RelativePath!.Replace(Prefix, "", StringComparison.Ordinal).Split('/', StringSplitOptions.RemoveEmptyEntries);
        var words = segments.Where(segment => !IsParameter(segment)).SelectMany(segment => segment.Split('-')).ToList();
        if (IsParameter(segments[^1]))
        {
            words.AddRange("by", segments[^1].Trim('{', '}'));
        }

        return call.HttpMethod!.ToLowerInvariant() + string.Concat(words.Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
    }

    private static bool IsParameter(string segment) => segment.StartsWith('{');
}
