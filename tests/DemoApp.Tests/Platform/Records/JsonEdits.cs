using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace DemoApp.Tests.Platform.Records;

/// <summary>Damages a JSON record as a person with an editor might: each edit removes, empties or retypes a single field.</summary>
internal static partial class JsonEdits
{
    /// <summary>Each replaces the field's value, except for the first, which removes the field.</summary>
    private static readonly string?[] Values = [null, "null", "\"\"", "[]", "{}", "0", "-1", "1e999", "\"text\"", "true"];

    /// <summary>Lists every edit of every field in a seeded order. Of the items of a list, a random one stands for those like it.</summary>
    public static IEnumerable<(string Edit, string Json)> Generate(string json, int seed)
    {
        var (root, random) = (JsonNode.Parse(json)!, new Random(seed));
        var edits = ListFields(root).GroupBy(field => Index().Replace(field.Path, "[]"))
            .SelectMany(alike => Values.Select(value => (Field: alike.ElementAt(random.Next(alike.Count())), Value: value))).ToArray();
        random.Shuffle(edits);
        return edits.Select(edit => ($"{edit.Field.Path} = {edit.Value ?? "(removed)"}", Apply(edit.Field, edit.Value)));
    }

    private static IEnumerable<Field> ListFields(JsonNode? parent)
    {
        var children = parent switch
        {
            JsonObject members =>
                members.Select((member, index) => (member.Value, new Field(parent, index, $"{parent.GetPath()}.{member.Key}"))),
            JsonArray items => items.Select((item, index) => (item, new Field(parent, index, $"{parent.GetPath()}[{index}]"))),
            _ => [],
        };
        return children.SelectMany(child => ListFields(child.Item1).Prepend(child.Item2));
    }

    /// <summary>Takes the edit back afterwards, which is faster than copying the record.</summary>
    private static string Apply(Field field, string? value)
    {
        var replacement = value is null ? null : JsonNode.Parse(value);
        return field.Parent is JsonObject members
            ? Swap(members, KeyValuePair.Create(members.GetAt(field.Index).Key, replacement))
            : Swap(field.Parent.AsArray(), replacement);

        string Swap<T>(IList<T> children, T edited)
        {
            var original = children[field.Index];
            children.RemoveAt(field.Index);
            if (value is not null)
            {
                children.Insert(field.Index, edited);
            }
            var json = field.Parent.Root.ToJsonString();
            if (value is not null)
            {
                children.RemoveAt(field.Index);
            }
            children.Insert(field.Index, original);
            return json;
        }
    }

    [GeneratedRegex(@"\[\d+\]")]
    private static partial Regex Index();

    private sealed record Field(JsonNode Parent, int Index, string Path);
}
