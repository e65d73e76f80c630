using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>
/// Validates metadata, and the keys and size of ConfigMaps and Secrets. Metadata that an update leaves unchanged is not validated again.
/// </summary>
internal static partial class MetadataRules
{
    private const int MaxNameLength = 63;
    private const int MaxAnnotationBytes = 256 * 1024;
    private const int MaxDataBytes = 1024 * 1024;
    private const string NameRule = "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an "
        + "alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is "
        + "'([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";

    private const string ValueRule =
        "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must "
        + "start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is "
        + "'(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')";

    private const string KeyRule =
        "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or "
        + "'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

    public static IEnumerable<FieldError> Validate(ResourceType type, JsonObject obj, JsonObject? before)
    {
        var (metadata, old) = (obj["metadata"], before?["metadata"]);
        IEnumerable<FieldError> errors = [];
        if (!JsonNode.DeepEquals(metadata?["labels"], old?["labels"]))
        {
            errors = ValidateLabels(metadata?["labels"] as JsonObject ?? []);
        }
        if (!JsonNode.DeepEquals(metadata?["annotations"], old?["annotations"]))
        {
            errors = errors.Concat(ValidateAnnotations(metadata?["annotations"] as JsonObject ?? []));
        }
        if (!JsonNode.DeepEquals(metadata?["finalizers"], old?["finalizers"]))
        {
            errors = errors.Concat(
                (metadata?["finalizers"] as JsonArray ?? []).SelectMany((one, i) => ValidateFinalizer(type, one.AsText() ?? "", i)));
        }
        if (!JsonNode.DeepEquals(metadata?["ownerReferences"], old?["ownerReferences"]))
        {
            errors = errors.Concat((metadata?["ownerReferences"] as JsonArray ?? []).OfType<JsonObject>().SelectMany(ValidateOwner));
        }
        return type is { Group: "", Kind: "ConfigMap" or "Secret" } ? errors.Concat(ValidateKeys(obj)).Concat(ValidateSize(type.Kind, obj))
            : errors;
    }

    private static IEnumerable<FieldError> ValidateLabels(JsonObject labels)
    {
        foreach (var (key, node) in labels)
        {
            foreach (var reason in ValidateQualifiedName(key))
            {
                yield return FieldError.Invalid("metadata.labels", $"\"{key}\"", reason);
            }
            var value = node.AsText() ?? "";
            if (value.Length > MaxNameLength)
            {
                yield return FieldError.Invalid("metadata.labels", $"\"{value}\"", $"must be no more than {MaxNameLength} characters");
            }
            if (value.Length > 0 && !NamePart().IsMatch(value))
            {
                yield return FieldError.Invalid("metadata.labels", $"\"{value}\"", ValueRule);
            }
        }
    }

    /// <summary>On built-in kinds, only Kubernetes' own finalizers may lack a domain.</summary>
    private static IEnumerable<FieldError> ValidateFinalizer(ResourceType type, string name, int index)
    {
        var errors = ValidateQualifiedName(name).Select(reason => FieldError.Invalid("metadata.finalizers", $"\"{name}\"", reason))
            .ToList();
        if (errors.Count == 0 && !type.IsCustom && !name.Contains('/', StringComparison.Ordinal)
            && name is not ("kubernetes" or "orphan" or "foregroundDeletion"))
        {
            errors.Add(FieldError.Invalid(
                $"metadata.finalizers[{index}]", $"\"{name}\"", "name is neither a standard finalizer name nor is it fully qualified"));
        }
        return errors;
    }

    private static IEnumerable<FieldError> ValidateOwner(JsonObject owner) =>
        from field in (string[])["apiVersion", "kind", "name", "uid"]
        where owner.FieldText(field).Length == 0
        select FieldError.Invalid(
            $"metadata.ownerReferences.{field}", "\"\"", field == "apiVersion" ? "version must not be empty" : "must not be empty");

    private static IEnumerable<FieldError> ValidateKeys(JsonObject obj)
    {
        foreach (var field in (string[])["data", "binaryData"])
        {
            foreach (var (key, _) in obj[field] as JsonObject ?? [])
            {
                var reason = key is "." or ".." ? $"must not be '{key}'"
                    : key.StartsWith("..", StringComparison.Ordinal) ? "must not start with '..'"
                    : key.Length > 253 ? "must be no more than 253 characters" : KeyName().IsMatch(key) ? null : KeyRule;
                if (reason is not null)
                {
                    yield return FieldError.Invalid($"{field}[{key}]", $"\"{key}\"", reason);
                }
                if (field == "data" && (obj["binaryData"] as JsonObject)?.ContainsKey(key) == true)
                {
                    yield return FieldError.Invalid($"data[{key}]", $"\"{key}\"", "duplicate of key present in binaryData");
                }
            }
        }
    }

    private static IEnumerable<FieldError> ValidateAnnotations(JsonObject annotations)
    {
        foreach (var (key, _) in annotations)
        {
            foreach (var reason in ValidateQualifiedName(key.ToLowerInvariant()))
            {
                yield return FieldError.Invalid("metadata.annotations", $"\"{key}\"", reason);
            }
        }
        if (annotations.Sum(one => Bytes(one.Key) + Bytes(one.Value.AsText())) > MaxAnnotationBytes)
        {
            yield return FieldError.TooLong("metadata.annotations", MaxAnnotationBytes);
        }
    }

    /// <summary>kube-apiserver reports an oversized ConfigMap without a field name.</summary>
    private static IEnumerable<FieldError> ValidateSize(string kind, JsonObject obj)
    {
        var plain = (obj["data"] as JsonObject ?? []).Sum(one => Bytes(one.Value.AsText()));
        var encoded = (obj["binaryData"] as JsonObject ?? []).Sum(one => Bytes(one.Value.AsText()));
        // Base64 takes four characters for three bytes.
        var size = kind == "Secret" ? plain / 4 * 3 : plain + (encoded / 4 * 3);
        if (size > MaxDataBytes)
        {
            yield return FieldError.TooLong(kind == "Secret" ? "data" : "[]", MaxDataBytes);
        }
    }

    /// <summary>A qualified name is <c>name</c> or <c>domain/name</c>.</summary>
    private static IEnumerable<string> ValidateQualifiedName(string key)
    {
        var parts = key.Split('/');
        if (parts.Length > 2)
        {
            yield return $"a qualified name must consist of {NameRule["name part must consist of ".Length..]} with an optional DNS "
                + "subdomain prefix and '/' (e.g. 'example.com/MyName')";
            yield break;
        }
        if (parts.Length == 2 && (parts[0].Length is 0 or > 253 || !Identity.IsSubdomain(parts[0])))
        {
            yield return parts[0].Length == 0 ? "prefix part must be non-empty" : $"prefix part {Identity.SubdomainRule}";
        }
        var name = parts[^1];
        if (name.Length == 0)
        {
            yield return "name part must be non-empty";
        }
        if (name.Length > MaxNameLength)
        {
            yield return $"name part must be no more than {MaxNameLength} characters";
        }
        if (!NamePart().IsMatch(name))
        {
            yield return NameRule;
        }
    }

    private static long Bytes(string? text) => text is null ? 0 : Encoding.UTF8.GetByteCount(text);

    [GeneratedRegex(@"\A([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]\z")]
    private static partial Regex NamePart();

    [GeneratedRegex(@"\A[-._a-zA-Z0-9]+\z")]
    private static partial Regex KeyName();
}
