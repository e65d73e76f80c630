using System.Text.Json;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;

namespace DemoApp.Composition;

/// <summary>Finds a field of the body that a caller has put into the query, where the endpoint would not read it.</summary>
internal static class DroppedFields
{
    /// <param name="bodyType">The type that the endpoint reads the body as.</param>
    /// <returns>Advice about the first such field whose value differs from the body's, or null.</returns>
    public static string? Describe(IQueryCollection query, RequestBody body, Type bodyType)
    {
        if (body.IsMalformed)
        {
            return null;
        }

        Dictionary<string, string[]> sent = [];
        foreach (var field in body.Fields.Where(field => field.Value is not null))
        {
            sent[Normalize(field.Name)] = [.. field.Items];
        }

        var errors =
            from member in GetFields(bodyType, kindName: sent.GetValueOrDefault("kind")?.FirstOrDefault())
            from parameter in query
            where Normalize(parameter.Key) == Normalize(member.Name)
            from text in parameter.Value.OfType<string>()
            where member.WouldDrop(text, sent.GetValueOrDefault(Normalize(member.Name)))
            select $"'{parameter.Key}' is not read from the query. Write {member.ToJson(text)} in the JSON body instead.";
        return errors.FirstOrDefault();
    }

    /// <summary>The fields of an operation's request depend on its kind.</summary>
    private static IEnumerable<BodyField> GetFields(Type bodyType, string? kindName)
    {
        if (bodyType != typeof(OperationRequest))
        {
            return JsonErrors.GetFields(bodyType)
                .Select(property => new BodyField(property.Name, property.PropertyType, property.AssociatedParameter?.DefaultValue));
        }

        return OperationKinds.All.Where(kind => kind.Name.Equals(kindName, StringComparison.OrdinalIgnoreCase))
            .SelectMany(kind => kind.Fields)
            .Select(member => new BodyField(member.Name, member.Type))
            .Append(new BodyField("kind", typeof(string)));
    }

    /// <summary>Ignores case and punctuation. An operation accepts cluster and clusters for each other, so they are one name.</summary>
    private static string Normalize(string name)
    {
        var plain = string.Concat(name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));
        return plain == "clusters" ? "cluster" : plain;
    }

    private sealed record BodyField(string Name, Type Type, object? Default = null)
    {
        private bool IsList => Type.IsAssignableTo(typeof(IEnumerable<string>));

        private bool IsSwitch => Type == typeof(bool) || Type == typeof(bool?);

        /// <summary>Returns whether the query's text differs from the values that the body has sent, or else from the default.</summary>
        public bool WouldDrop(string text, string[]? sent)
        {
            if (text.Length == 0 && !IsSwitch)
            {
                return false;
            }

            string[] effective = sent ?? [IsSwitch ? "false" : $"{Default}"];
            return Parse(text).Select(InSeconds).Except(effective.Select(InSeconds), StringComparer.OrdinalIgnoreCase).Any();
        }

        public string ToJson(string text)
        {
            var values = Parse(text);
            if (IsList)
            {
                return $"\"{Name}\":{JsonSerializer.Serialize(values)}";
            }

            var isLiteral = IsSwitch || (Type != typeof(string) && text.All(char.IsAsciiDigit));
            var value = isLiteral ? values[0] : JsonSerializer.Serialize(text);
            return $"\"{Name}\":{value}";
        }

        /// <summary>A duration has several spellings, such as 120 and 2m. Any other text stays as it is.</summary>
        private static string InSeconds(string text) =>
            Durations.Read(text, TimeSpan.FromDays(365)) is { } duration ? $"{duration.TotalSeconds}" : text;

        private string[] Parse(string text)
        {
            if (IsSwitch)
            {
                return [DryRun.IsOn(text) ? "true" : "false"];
            }
            return IsList ? text.Split(',') : [text];
        }
    }
}
