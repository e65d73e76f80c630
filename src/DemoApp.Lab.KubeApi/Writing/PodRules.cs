using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Validates the spec of a pod or pod template. It checks only what would keep the pod from running.</summary>
internal static class PodRules
{
    public static IEnumerable<FieldError> Validate(JsonObject? spec, string path)
    {
        var volumes = (spec?["volumes"] as JsonArray ?? []).Select(volume => volume?["name"].AsText()).ToHashSet();
        var containers = spec?["containers"] as JsonArray ?? [];
        IEnumerable<FieldError> errors = containers.Count == 0 ? [FieldError.Required($"{path}.containers")]
            : ValidateContainers(containers, $"{path}.containers", volumes);
        errors = errors.Concat(ValidateContainers(spec?["initContainers"] as JsonArray ?? [], $"{path}.initContainers", volumes));
        if (spec?["activeDeadlineSeconds"].AsLong() is { } limit and not (>= 1 and <= int.MaxValue))
        {
            errors = errors.Append(
                FieldError.Invalid($"{path}.activeDeadlineSeconds", $"{limit}", $"must be between 1 and {int.MaxValue}, inclusive"));
        }
        return spec?["restartPolicy"].AsText() is { } policy and not ("Always" or "OnFailure" or "Never")
            ? errors.Append(FieldError.NotSupported($"{path}.restartPolicy", $"\"{policy}\"", "Always", "OnFailure", "Never")) : errors;
    }

    private static IEnumerable<FieldError> ValidateContainers(JsonArray containers, string path, HashSet<string?> volumes)
    {
        var names = new HashSet<string>();
        for (var i = 0; i < containers.Count; i++)
        {
            var (at, container) = ($"{path}[{i}]", containers[i] as JsonObject ?? []);
            var name = container.FieldText("name");
            if (name.Length == 0)
            {
                yield return FieldError.Required($"{at}.name");
            }
            foreach (var reason in name.Length == 0 ? [] : NameRules.ValidateLabel(name))
            {
                yield return FieldError.Invalid($"{at}.name", $"\"{name}\"", reason);
            }
            if (!names.Add(name))
            {
                yield return FieldError.Duplicate($"{at}.name", name);
            }
            if (container.FieldText("image").Length == 0)
            {
                yield return FieldError.Required($"{at}.image");
            }
            foreach (var error in ValidatePorts(container["ports"] as JsonArray ?? [], $"{at}.ports")
                .Concat(ValidateMounts(container, at, volumes)))
            {
                yield return error;
            }
        }
    }

    private static IEnumerable<FieldError> ValidatePorts(JsonArray ports, string path)
    {
        for (var i = 0; i < ports.Count; i++)
        {
            var port = (ports[i]?["containerPort"]).AsLong() ?? 0;
            if (port is not (>= 1 and <= 65535))
            {
                yield return port == 0 ? FieldError.Required($"{path}[{i}].containerPort")
                    : FieldError.Invalid($"{path}[{i}].containerPort", $"{port}", "must be between 1 and 65535, inclusive");
            }
        }
    }

    private static IEnumerable<FieldError> ValidateMounts(JsonObject container, string path, HashSet<string?> volumes)
    {
        var mounts = container["volumeMounts"] as JsonArray ?? [];
        for (var i = 0; i < mounts.Count; i++)
        {
            var name = mounts[i]?["name"].AsText() ?? "";
            if (!volumes.Contains(name))
            {
                yield return FieldError.NotFound($"{path}.volumeMounts[{i}].name", name);
            }
            if ((mounts[i]?["mountPath"]).AsText() is null or "")
            {
                yield return FieldError.Required($"{path}.volumeMounts[{i}].mountPath");
            }
        }
    }
}
