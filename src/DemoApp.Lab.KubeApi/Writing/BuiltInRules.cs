using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Access.Rbac;
using DemoApp.Lab.KubeApi.Schemas;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>The mistakes in built-in objects that a user makes by hand.</summary>
internal static class BuiltInRules
{
    public static IEnumerable<FieldError> Mistakes(ResourceType type, JsonObject obj, JsonObject? before) =>
        before is null ? Within(type, obj, before) : Within(type, obj, before).Concat(ImmutableFields.Validate(type, obj, before));

    private static IEnumerable<FieldError> Within(ResourceType type, JsonObject obj, JsonObject? before) => type.Kind switch
    {
        // What was stored before is not looked at again.
        "Pod" or "Deployment" or "StatefulSet" or "ReplicaSet" or "DaemonSet" or "Job" or "CronJob"
            when before is not null && JsonNode.DeepEquals(obj["spec"], before["spec"]) => [],
        "Pod" => PodRules.Validate(obj["spec"] as JsonObject, "spec"),
        "Service" => Service(obj),
        "Secret" => Secret(obj),
        "Deployment" or "StatefulSet" or "ReplicaSet" or "DaemonSet" => WorkloadRules.Validate(type, obj),
        "Job" when type.Group == "batch" => WorkloadRules.ValidateNonNegative(obj["spec"], "parallelism", "completions", "backoffLimit")
            .Concat(Restarts(obj["spec"]?["template"], "spec.template")),
        "CronJob" when type.Group == "batch" => Restarts(obj["spec"]?["jobTemplate"]?["spec"]?["template"],
            "spec.jobTemplate.spec.template"),
        "CustomResourceDefinition" => DefinitionRules.Mistakes(obj, before),
        "Role" or "ClusterRole" or "RoleBinding" or "ClusterRoleBinding" => RbacRules.Mistakes(type, obj, before),
        _ => [],
    };

    private static IEnumerable<FieldError> Service(JsonObject service)
    {
        if (service.FieldText("spec.type") is { Length: > 0 } type && type is not ("ClusterIP" or "ExternalName" or "LoadBalancer" or "NodePort"))
        {
            yield return FieldError.NotSupported("spec.type", $"\"{type}\"", "ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
        }
        if (service.FieldText("spec.sessionAffinity") is { Length: > 0 } affinity && affinity is not ("ClientIP" or "None"))
        {
            yield return FieldError.NotSupported("spec.sessionAffinity", $"\"{affinity}\"", "ClientIP", "None");
        }
        if (service.FieldText("spec.type") == "ExternalName" && service.FieldText("spec.externalName").Length == 0)
        {
            yield return FieldError.Required("spec.externalName");
        }
        var ports = service["spec"]?["ports"] as JsonArray ?? [];
        if (ports.Count == 0 && service.FieldText("spec.clusterIP") != "None" && service.FieldText("spec.type") != "ExternalName")
        {
            yield return FieldError.Required("spec.ports");
        }
        var names = new HashSet<string>();
        for (var i = 0; i < ports.Count; i++)
        {
            if ((ports[i]?["name"]).AsText() is { Length: > 0 } name && !names.Add(name))
            {
                yield return FieldError.Duplicate($"spec.ports[{i}].name", name);
            }
            if (ports.Count > 1 && ports[i]?["name"].AsText() is null or "")
            {
                yield return FieldError.Required($"spec.ports[{i}].name");
            }
            foreach (var mistake in Port(ports[i], $"spec.ports[{i}]"))
            {
                yield return mistake;
            }
        }
    }

    private static IEnumerable<FieldError> Port(JsonNode? port, string path)
    {
        const string Range = "must be between 1 and 65535, inclusive";
        if ((port?["port"]).AsLong() is not (>= 1 and <= 65535))
        {
            yield return FieldError.Invalid($"{path}.port", port?["port"]?.ToJsonString() ?? "0", Range);
        }
        if (port?["protocol"].AsText() is { } protocol and not ("TCP" or "UDP" or "SCTP"))
        {
            yield return FieldError.NotSupported($"{path}.protocol", $"\"{protocol}\"", "SCTP", "TCP", "UDP");
        }
        if ((port?["targetPort"]).AsLong() is { } target and not (>= 1 and <= 65535))
        {
            yield return FieldError.Invalid($"{path}.targetPort", $"{target}", Range);
        }
    }

    private static IEnumerable<FieldError> Secret(JsonObject secret)
    {
        foreach (var (key, value) in secret["data"] as JsonObject ?? [])
        {
            if (value.AsText() is { } text && !Convert.TryFromBase64String(text, new byte[text.Length], out _))
            {
                throw ApiError.CannotRead(BuiltInTypes.Secrets, $"illegal base64 data at input byte {BadByte(text)}");
            }
            if (value is not null && key.Length == 0)
            {
                yield return FieldError.Invalid("data", "\"\"", "a key is required");
            }
        }
    }

    private static int BadByte(string text) => text.TakeWhile(c =>
        char.IsAsciiLetterOrDigit(c) || c is '+' or '/' or '=').Count() is var good && good < text.Length ? good : text.Length / 4 * 4;

    /// <summary>A job's pods come to an end: they may not be restarted for ever.</summary>
    private static IEnumerable<FieldError> Restarts(JsonNode? template, string path)
    {
        foreach (var mistake in PodRules.Validate(template?["spec"] as JsonObject, $"{path}.spec"))
        {
            yield return mistake;
        }
        if ((template?["spec"]?["restartPolicy"]).AsText() is { } policy and not ("OnFailure" or "Never"))
        {
            yield return FieldError.NotSupported($"{path}.spec.restartPolicy", $"\"{policy}\"", "OnFailure", "Never");
        }
    }
}
