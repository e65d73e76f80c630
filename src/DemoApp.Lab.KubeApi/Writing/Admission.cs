using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Schemas;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Makes of what a caller sent what is stored: checked, with the server's own fields, its defaults, and nothing unknown.</summary>
internal sealed class Admission(ApiCluster cluster)
{
    private static readonly string[] ServerFields =
        ["uid", "creationTimestamp", "generation", "deletionTimestamp", "deletionGracePeriodSeconds", "selfLink", "managedFields"];

    private readonly Defaults defaults = new(cluster);

    /// <exception cref="ApiError">400 or 422 with every mistake, 404 without the namespace.</exception>
    public JsonObject ForCreate(ApiPath path, JsonObject obj, Action<IReadOnlyList<string>> unknown)
    {
        if (path.Type.IsCustom && obj["apiVersion"].AsText() is { } said && said != path.Type.ApiVersion
            && said.StartsWith(path.Type.Group + "/", StringComparison.Ordinal))
        {
            // A version without a schema knows no field.
            unknown([.. obj.Select(p => p.Key).Where(k => k is not ("apiVersion" or "kind" or "metadata")).Order(StringComparer.Ordinal)]);
        }
        Identity.CheckKind(path.Type, obj);
        Identity.CheckCustom(path.Type, obj);
        Prune(path.Type, obj, unknown);
        var metadata = obj.Metadata();
        foreach (var field in (string[])[.. ServerFields, "resourceVersion"])
        {
            metadata.Remove(field);
        }
        if (path.Type.HasStatus)
        {
            obj.Remove("status");
        }
        Identity.CheckNamespace(cluster, path, obj);
        if (obj["spec"] is null && path.Type.IsCustom)
        {
            obj.Remove("spec");
        }
        Identity.CheckName(path.Type, obj);
        metadata["uid"] = Guid.NewGuid().ToString();
        metadata["creationTimestamp"] = cluster.Now();
        if (path.Type.HasGeneration)
        {
            metadata["generation"] = 1;
        }
        defaults.Apply(path.Type, obj, null);
        Validate(path.Type, obj, null);
        return obj;
    }

    /// <summary>Whether an update took off the last thing that a deleted object waited for.</summary>
    /// <remarks>A pod also waits for its kubelet, which ends the grace period by setting it to 0.</remarks>
    public static bool LetsGo(ResourceType type, JsonObject after) =>
        after.IsDeleting() && !after.HasFinalizers() && type.Kind != "Namespace"
        && $"{after["metadata"]!["deletionGracePeriodSeconds"]}" is "" or "0";

    /// <summary>The object to store after an update, unless that <see cref="LetsGo"/>.</summary>
    /// <exception cref="ApiError">409 for an old resourceVersion, 400 or 422 for mistakes.</exception>
    public JsonObject ForUpdate(ApiPath path, JsonObject before, JsonObject after, Action<IReadOnlyList<string>> unknown)
    {
        var type = path.Type;
        Identity.Check(path, after);
        if (!type.IsCustom)
        {
            Identity.CheckKind(type, after);
        }
        if (after.MetaText("resourceVersion") is { Length: > 0 } version && version != before.MetaText("resourceVersion"))
        {
            if (!long.TryParse(version, out _))
            {
                throw ApiError.NoVersion(version);
            }
            throw ApiError.Conflict(type, path.Name);
        }
        if (after.Uid() is { Length: > 0 } uid && uid != before.Uid())
        {
            throw ApiError.Invalid(type, path.Name, [.. Enumerable.Repeat(
                FieldError.Invalid("metadata.uid", $"\"{uid}\"", "field is immutable"), 2)]);
        }
        Identity.CheckCustom(type, after);
        if (path.Subresource is "status" or "approval")
        {
            var status = after["status"]?.DeepClone();
            after = (JsonObject)before.DeepClone();
            SetOrRemove(after, "status", status);
        }
        else if (type.HasStatus)
        {
            SetOrRemove(after, "status", before["status"]?.DeepClone());
        }
        Finalizers.Check(type, before, after);
        if (ServerFields.Any(field => !JsonNode.DeepEquals(after.Metadata()[field], before.Metadata()[field])))
        {
            // What a caller says of these is not taken, but has to be readable.
            BuiltInFields.PruneMetadata(type, (JsonObject)new JsonObject { ["metadata"] = after.Metadata().DeepClone() });
        }
        after["apiVersion"] = type.ApiVersion;
        after["kind"] = type.Kind;
        foreach (var field in (string[])[.. ServerFields, "resourceVersion", "namespace"])
        {
            SetOrRemove(after.Metadata(), field, before.Metadata()[field]?.DeepClone());
        }
        Prune(type, after, unknown);
        defaults.Apply(type, after, before);
        Validate(type, after, Completed(type, before, after));
        if (type.HasGeneration && !JsonNode.DeepEquals(before["spec"], after["spec"]))
        {
            after.Metadata()["generation"] = (before.Metadata()["generation"].AsLong() ?? 0) + 1;
        }
        return after;
    }

    /// <summary>What an older version has stored may lack fields that are filled in by now: that is no change of its owner's.</summary>
    private JsonObject Completed(ResourceType type, JsonObject before, JsonObject after)
    {
        if (type.IsCustom || type == BuiltInTypes.Services || JsonNode.DeepEquals(before["spec"], after["spec"]))
        {
            return before;
        }
        var completed = (JsonObject)before.DeepClone();
        defaults.Apply(type, completed, before);
        return completed;
    }

    private static void Prune(ResourceType type, JsonObject obj, Action<IReadOnlyList<string>> unknown)
    {
        unknown(type.Schema is { } schema
            ? [.. BuiltInFields.PruneMetadata(type, obj), .. StructuralSchema.Prune(obj, schema)] : BuiltInFields.Prune(type, obj));
    }

    private static void Validate(ResourceType type, JsonObject obj, JsonObject? before)
    {
        var errors = MetadataRules.Validate(type, obj, before).ToList();
        if (type.Schema is { } schema)
        {
            StructuralSchema.Default(obj, schema);
            StructuralSchema.Validate(obj, schema, "", errors);
        }
        else
        {
            errors.AddRange(BuiltInRules.Mistakes(type, obj, before));
        }
        if (errors.Count > 0)
        {
            throw ApiError.Invalid(type, obj.Name(), errors);
        }
    }

    private static void SetOrRemove(JsonObject obj, string field, JsonNode? value)
    {
        obj.Remove(field);
        if (value is not null)
        {
            obj[field] = value;
        }
    }
}
