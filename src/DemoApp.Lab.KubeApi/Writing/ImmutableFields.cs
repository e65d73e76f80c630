using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Rejects updates to the immutable fields of built-in kinds.</summary>
internal static class ImmutableFields
{
    private const string ImmutableMessage = "field is immutable when `immutable` is set";

    private const string PodMessage =
        "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,"
        + "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` "
        + "(allow it to be set to 1 if it was previously negative)";

    private const string StatefulSetMessage =
        "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', "
        + "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

    private static readonly string[] MutableStatefulSetFields =
    [
        "replicas", "ordinals", "template", "updateStrategy", "persistentVolumeClaimRetentionPolicy", "minReadySeconds",
        "revisionHistoryLimit",
    ];

    private static readonly string[] ContainerLists = ["containers", "initContainers"];

    public static IEnumerable<FieldError> Validate(ResourceType type, JsonObject obj, JsonObject before) => (type.Group, type.Kind) switch
    {
        ("", "Pod") => ValidatePod(Spec(obj), Spec(before)),
        ("", "Secret") => [.. Unchanged(obj, before, "type"), .. UnchangedIfImmutable(obj, before, "data")],
        ("", "ConfigMap") => UnchangedIfImmutable(obj, before, "data", "binaryData"),
        ("apps", "Deployment" or "ReplicaSet" or "DaemonSet") => Unchanged(obj, before, "spec.selector"),
        ("apps", "StatefulSet") =>
            EqualExcept(Spec(obj), Spec(before), MutableStatefulSetFields) ? [] : [FieldError.Forbidden("spec", StatefulSetMessage)],
        ("batch", "Job") => Unchanged(obj, before, "spec.completions", "spec.selector", "spec.template"),
        ("discovery.k8s.io", "EndpointSlice") => Unchanged(obj, before, "addressType"),
        _ => [],
    };

    private static IEnumerable<FieldError> Unchanged(JsonObject obj, JsonObject before, params string[] fields) =>
        from field in fields
        let now = At(obj, field)
        where !JsonNode.DeepEquals(now, At(before, field))
        select FieldError.Invalid(
            field, field == "spec.selector" ? GoValue.FormatSelector(now as JsonObject) : now?.ToJsonString() ?? "null",
            "field is immutable");

    /// <summary>Once <c>immutable</c> is true, neither the data nor that flag may change.</summary>
    private static IEnumerable<FieldError> UnchangedIfImmutable(JsonObject obj, JsonObject before, params string[] fields)
    {
        if (!IsTrue(before["immutable"]))
        {
            return [];
        }
        var changed = fields.Where(field => !JsonNode.DeepEquals(obj[field], before[field]));
        return (IsTrue(obj["immutable"]) ? changed : changed.Prepend("immutable"))
            .Select(field => FieldError.Forbidden(field, ImmutableMessage));
    }

    private static IEnumerable<FieldError> ValidatePod(JsonObject spec, JsonObject before)
    {
        var (now, then) = ((JsonObject)spec.DeepClone(), (JsonObject)before.DeepClone());
        foreach (var kind in ContainerLists)
        {
            var (containers, old) = (now[kind] as JsonArray ?? [], then[kind] as JsonArray ?? []);
            if (containers.Count != old.Count)
            {
                yield return FieldError.Forbidden($"spec.{kind}", "pod updates may not add or remove containers");
                yield break;
            }
            foreach (var container in containers.Concat(old).OfType<JsonObject>())
            {
                container.Remove("image");
            }
        }
        foreach (var error in ValidateImages(spec["containers"] as JsonArray ?? []))
        {
            yield return error;
        }
        var (limit, previousLimit) = (spec["activeDeadlineSeconds"].AsLong(), before["activeDeadlineSeconds"].AsLong());
        if (limit > previousLimit)
        {
            yield return FieldError.Invalid("spec.activeDeadlineSeconds", $"{limit}", "must be less than or equal to previous value");
            yield break;
        }
        if (limit is null && previousLimit is not null)
        {
            yield return FieldError.Invalid("spec.activeDeadlineSeconds", "null", "must not update from a positive integer to nil value");
        }
        var tolerated = spec["tolerations"] as JsonArray ?? [];
        if ((before["tolerations"] as JsonArray ?? []).Any(old => !tolerated.Any(one => JsonNode.DeepEquals(one, old))))
        {
            yield return FieldError.Forbidden("spec.tolerations", "existing toleration can not be modified except its tolerationSeconds");
        }
        if (!EqualExcept(now, then, ["activeDeadlineSeconds", "tolerations"]))
        {
            yield return FieldError.Forbidden("spec", PodMessage);
        }
    }

    private static IEnumerable<FieldError> ValidateImages(JsonArray containers) =>
        from container in containers.Select((one, i) => (Image: (one?["image"]).AsText() ?? "", Path: $"spec.containers[{i}].image"))
        where container.Image.Trim() != container.Image
        select FieldError.Invalid(container.Path, $"\"{container.Image}\"", "must not have leading or trailing whitespace");

    private static bool EqualExcept(JsonObject one, JsonObject other, string[] except) => one.Select(field => field.Key)
        .Union(other.Select(field => field.Key)).Except(except).All(field => JsonNode.DeepEquals(one[field], other[field]));

    private static JsonObject Spec(JsonObject obj) => obj["spec"] as JsonObject ?? [];

    private static JsonNode? At(JsonObject obj, string path) =>
        path.Split('.').Aggregate((JsonNode?)obj, (node, name) => (node as JsonObject)?[name]);

    private static bool IsTrue(JsonNode? node) => node is JsonValue value && value.TryGetValue<bool>(out var on) && on;
}
