using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Metadata;

namespace DemoApp.Platform.Errors;

/// <summary>Explains an invalid JSON body in the caller's terms. The serializer's own messages name .NET types.</summary>
internal static class JsonErrors
{
    /// <param name="body">The type that the body was read as.</param>
    public static string Describe(JsonException error, Type body)
    {
        // The reader has no exception type for its depth limit, so only the message tells it from a syntax error.
        if (error.InnerException is JsonException reader && reader.Message.Contains("maximum configured depth", StringComparison.Ordinal))
        {
            return "The body is nested more than 64 levels deep.";
        }
        // The serializer wraps the reader's exception, which stands for a syntax error.
        if (error.InnerException is JsonException)
        {
            return $"The body is not valid JSON: see line {error.LineNumber + 1}, column {error.BytePositionInLine + 1}.";
        }
        if (error.InnerException?.InnerException is DecoderFallbackException)
        {
            return "The body is not valid UTF-8.";
        }
        var path = error.Path?.TrimStart('$', '.') ?? "";
        var field = GetFields(body).FirstOrDefault(one => one.Name.Equals(path.Split('.', '[')[0], StringComparison.OrdinalIgnoreCase));
        if (field is null)
        {
            return DescribeBody(body);
        }
        // The serializer puts the path into its own messages only. Any other is from one of our converters, and written for the caller.
        return error.Message.Contains("Path: ", StringComparison.Ordinal)
            ? $"{field.Name} must be {DescribeType(field.PropertyType)}." : $"{field.Name} is invalid. {error.Message}";
    }

    public static string DescribeBody(Type body) =>
        $"The body must be a JSON object. Its fields are: {string.Join(", ", GetFields(body).Select(field => field.Name))}.";

    /// <summary>Reads a buffered body again, because a misspelt field is the likely cause of a refusal.</summary>
    /// <returns>A sentence that names the first field that the endpoint does not have, or null.</returns>
    public static async Task<string?> DescribeUnknownFieldAsync(HttpContext http)
    {
        var body = http.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        // A type with a converter of its own has no fields here, and reports unknown ones itself.
        var known = body is null ? [] : GetFields(body).Select(field => field.Name).ToArray();
        if (known.Length == 0 || !http.Request.Body.CanSeek)
        {
            return null;
        }

        try
        {
            http.Request.Body.Position = 0;
            using var json = await JsonDocument.ParseAsync(http.Request.Body, default, http.RequestAborted);
            var unknown = json.RootElement.EnumerateObject().Select(field => field.Name).Except(known, StringComparer.OrdinalIgnoreCase);
            return unknown.FirstOrDefault() is { } name ? $"There is no field '{name}'." : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or IOException)
        {
            // The body is no JSON object, which the refusal says already.
            return null;
        }
    }

    /// <summary>Reads a buffered body again, because the caller typed valid JSON and cannot see what the shell has made of it.</summary>
    /// <returns>Advice if the body has fields but no quotes, or null.</returns>
    public static async Task<string?> DescribeLostQuotesAsync(HttpRequest request)
    {
        if (!request.HasJsonContentType() || !request.Body.CanSeek)
        {
            return null;
        }

        request.Body.Position = 0;
        using var reader = new StreamReader(request.Body, leaveOpen: true);
        var body = await reader.ReadToEndAsync(request.HttpContext.RequestAborted);
        if (!body.Contains(':', StringComparison.Ordinal) || body.Contains('"', StringComparison.Ordinal))
        {
            return null;
        }

        return "It has no double quotes. If you typed them, your shell has removed them, as cmd and Windows PowerShell 5.1 do. "
            + "Send the body from a file, or use Invoke-RestMethod in PowerShell.";
    }

    public static IEnumerable<JsonPropertyInfo> GetFields(Type body) => JsonSerializerOptions.Web.GetTypeInfo(body).Properties
        .Where(property => !property.IsExtensionData && (property.Set is not null || property.AssociatedParameter is not null));

    public static string DescribeType(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        { IsEnum: true } choice => $"one of: {string.Join(", ", Enum.GetNames(choice).Select(JsonNamingPolicy.CamelCase.ConvertName))}",
        var plain when plain == typeof(string) => "a string",
        var plain when plain == typeof(bool) => "true or false",
        var plain when plain == typeof(int) || plain == typeof(long) => "a whole number within its allowed range",
        var list when list.IsAssignableTo(typeof(IEnumerable<string>)) => "an array of strings",
        _ => "of the type that /swagger shows",
    };
}
