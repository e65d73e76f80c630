using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DemoApp.Platform.Errors;

/// <summary>Explains an invalid JSON body in the caller's terms. The serializer's own messages name .NET types.</summary>
internal static class JsonErrors
{
    /// <param name="body">The type that the body was read as.</param>
    public static string Describe(JsonException error, Type body)
    {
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
            return path == "" ? DescribeBody(body) : $"There is no field '{PlainName(path)}'. {DescribeBody(body)}";
        }
        // The serializer puts the path into its own messages only. Any other is from one of our converters, and written for the caller.
        return error.Message.Contains("Path: ", StringComparison.Ordinal)
            ? $"{field.Name} must be {DescribeType(field.PropertyType)}." : $"{field.Name} is invalid. {error.Message}";
    }

    public static string DescribeBody(Type body) =>
        $"The body must be a JSON object. Its fields are: {string.Join(", ", GetFields(body).Select(field => field.Name))}.";

    /// <summary>The serializer writes a name with special characters as ['name'].</summary>
    private static string PlainName(string path) => path.Trim('[', ']', '\'');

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
