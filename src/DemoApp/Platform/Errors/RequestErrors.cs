using System.ComponentModel;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;

namespace DemoApp.Platform.Errors;

/// <summary>Rewords the framework's errors in binding a request, which name C# parameters and their types.</summary>
internal static partial class RequestErrors
{
    /// <returns>The message for the caller, or null if the status code's standard text says it better.</returns>
    public static string? Describe(HttpContext http, BadHttpRequestException error)
    {
        var body = http.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        if (body is not null && error.InnerException is JsonException json)
        {
            return JsonErrors.Describe(json, body);
        }
        if (error.Message.StartsWith("Failed to bind parameter", StringComparison.Ordinal))
        {
            return DescribeQuery(http);
        }
        if (MissingParameter().Match(error.Message) is { Success: true, Groups: var missing })
        {
            return body is not null && error.Message.Contains("body", StringComparison.Ordinal)
                ? JsonErrors.DescribeBody(body) : $"{missing["name"]} is required.";
        }
        return error.StatusCode == StatusCodes.Status413PayloadTooLarge
            || error.Message.StartsWith("Expected a supported JSON media type", StringComparison.Ordinal) ? null : error.Message;
    }

    /// <summary>Names the query parameter that cannot be converted. For an optional one, the framework only sets status 400.</summary>
    /// <returns>Null if there is none.</returns>
    public static string? DescribeQuery(HttpContext http)
    {
        var parameters = http.GetEndpoint()?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>() ?? [];
        foreach (var parameter in parameters.Where(parameter => parameter.HasTryParse))
        {
            var text = http.Request.Query[parameter.Name].ToString();
            var type = parameter.ParameterInfo.ParameterType;
            if (text.Length > 0 && !TypeDescriptor.GetConverter(type).IsValid(text))
            {
                return $"{parameter.Name} is '{text}'. It must be {JsonErrors.DescribeType(type)}.";
            }
        }
        return null;
    }

    [GeneratedRegex("""^(?:Required|Implicit body inferred for) parameter "(?:[^"]+ )?(?<name>\w+)["]""")]
    private static partial Regex MissingParameter();
}
