using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DemoApp.Platform.Edge;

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

    /// <summary>The serializer ignores the case of a name, and would silently take the last value.</summary>
    /// <returns>A sentence that names the first field that the body has more than once, or null.</returns>
    public static string? DescribeRepeatedField(RequestBody body)
    {
        var repeated = body.Fields.CountBy(name => name, StringComparer.OrdinalIgnoreCase).Where(count => count.Value > 1);
        return repeated.Select(count => $"The body has the field '{count.Key}' more than once. Send it once.").FirstOrDefault();
    }

    /// <returns>A sentence that names the first field that the endpoint's type does not have, or null.</returns>
    public static string? DescribeUnknownField(RequestBody body, Type bodyType)
    {
        var known = GetFields(bodyType).Select(field => field.Name).ToArray();
        if (known.Length == 0)
        {
            // A type with a converter of its own has no fields here, and reports unknown ones itself.
            return null;
        }

        var unknown = body.Fields.Except(known, StringComparer.OrdinalIgnoreCase);
        return unknown.FirstOrDefault() is { } name ? $"There is no field '{name}'. Use only {string.Join(", ", known)}." : null;
    }

    /// <summary>The caller may have typed valid JSON, and cannot see what the shell has made of it.</summary>
    /// <returns>Advice if the body has fields but no quotes, or null.</returns>
    public static string? DescribeLostQuotes(RequestBody body)
    {
        if (!body.Text.Contains(':', StringComparison.Ordinal) || body.Text.Contains('"', StringComparison.Ordinal))
        {
            return null;
        }

        return "It has no double quotes. If you typed them, your shell has removed them, as cmd and Windows PowerShell 5.1 do. "
            + "Send the body from a file, or use Invoke-RestMethod in PowerShell.";
    }

    private static IEnumerable<JsonPropertyInfo> GetFields(Type body) => JsonSerializerOptions.Web.GetTypeInfo(body).Properties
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
