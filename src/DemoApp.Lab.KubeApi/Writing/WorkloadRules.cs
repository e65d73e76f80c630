using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Validates Deployments, ReplicaSets, StatefulSets and DaemonSets, above all that the selector matches the template.</summary>
internal static class WorkloadRules
{
    public static IEnumerable<FieldError> Validate(ResourceType type, JsonObject set)
    {
        var (spec, labels) = (set["spec"] as JsonObject ?? [], set["spec"]?["template"]?["metadata"]?["labels"] as JsonObject);
        var selector = spec["selector"] as JsonObject;
        if (selector is null && type.Kind != "DaemonSet")
        {
            yield return FieldError.Required("spec.selector");
        }
        else if (selector is not null && IsEmpty(selector))
        {
            // kube-apiserver says "deployment" for a ReplicaSet too.
            var kind = type.Kind == "ReplicaSet" ? "deployment" : type.Kind.ToLowerInvariant();
            yield return FieldError.Invalid("spec.selector", GoValue.FormatSelector(selector), $"empty selector is invalid for {kind}");
        }
        // A missing selector matches nothing, and an empty one matches everything.
        if (selector is null || !Selects(selector, labels))
        {
            yield return FieldError.Invalid(
                "spec.template.metadata.labels", GoValue.FormatMap(labels), "`selector` does not match template `labels`");
        }
        foreach (var error in PodRules.Validate(spec["template"]?["spec"] as JsonObject, "spec.template.spec"))
        {
            yield return error;
        }
        if ((spec["template"]?["spec"]?["restartPolicy"]).AsText() is "OnFailure" or "Never")
        {
            yield return FieldError.NotSupported(
                "spec.template.spec.restartPolicy", spec["template"]!["spec"]!["restartPolicy"]!.ToJsonString(), "Always");
        }
        foreach (var error in ValidateNonNegative(spec, "replicas", "minReadySeconds", "revisionHistoryLimit"))
        {
            yield return error;
        }
    }

    public static IEnumerable<FieldError> ValidateNonNegative(JsonNode? spec, params string[] fields) =>
        from field in fields
        where (spec?[field]).AsLong() < 0
        select FieldError.Invalid($"spec.{field}", spec![field]!.ToJsonString(), "must be greater than or equal to 0");

    private static bool IsEmpty(JsonObject selector) =>
        selector["matchLabels"] is not JsonObject { Count: > 0 } && selector["matchExpressions"] is not JsonArray { Count: > 0 };

    private static bool Selects(JsonObject selector, JsonObject? labels) =>
        (selector["matchLabels"] as JsonObject ?? []).All(requirement => labels?[requirement.Key].AsText() == requirement.Value.AsText())
        && (selector["matchExpressions"] as JsonArray ?? []).OfType<JsonObject>()
            .All(requirement => Matches(requirement, labels?[requirement.FieldText("key")].AsText()));

    private static bool Matches(JsonObject requirement, string? label)
    {
        var isListed = (requirement["values"] as JsonArray ?? []).Any(value => value.AsText() == label);
        return requirement.FieldText("operator") switch
        {
            "In" => isListed,
            "NotIn" => !isListed,
            "Exists" => label is not null,
            _ => label is null,
        };
    }
}
