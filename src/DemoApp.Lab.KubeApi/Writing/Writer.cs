using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Access.Identities;
using DemoApp.Lab.KubeApi.Access.Rbac;
using DemoApp.Lab.KubeApi.Fields;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Reading;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Answers POST, PUT, PATCH and DELETE.</summary>
internal sealed class Writer(ApiCluster cluster)
{
    private readonly Admission admission = new(cluster);
    private readonly Deletion deletion = new(cluster);
    private readonly Escalation escalation = new(cluster);
    private readonly MemoryQuota quota = new(cluster);

    public async Task AnswerAsync(HttpContext http, ApiPath path, CancellationToken ct)
    {
        var options = WriteOptions.Of(http.Request);
        switch (http.Request.Method)
        {
            case "POST" when path.Subresource == "eviction":
            case "DELETE" when path.Subresource.Length == 0:
                await deletion.AnswerAsync(http, path, options.DryRun, ct);
                break;
            case "POST" when path.IsCollection:
                await CreateAsync(http, path, await Body.ObjectAsync(http.Request, path.Type, ct, options.Duplicates), options);
                break;
            case "POST" when path.Subresource == "status":
                throw ApiError.MethodNotAllowed(path.Type, "create");
            case "DELETE":
                throw ApiError.MethodNotAllowed(path.Type, "delete");
            case "POST" when path.Subresource.Length == 0:
                throw cluster.Store.Find(path.Type, path.Namespace, path.Name) is null
                    ? ApiError.NotFound(path.Type, path.Name) : ApiError.AlreadyExists(path.Type, path.Name);
            case "PUT" or "PATCH" when path.IsCollection:
                throw ApiError.BadRequest("name must be provided");
            case "PUT":
                await ReplaceAsync(http, path, await Body.ObjectAsync(http.Request, path.Type, ct, options.Duplicates), options);
                break;
            case "PATCH":
                var patch = await PatchRequest.ReadAsync(http.Request, path.Type, options.Duplicates, ct);
                if (patch.IsApply && options is { FieldValidation: "Strict", Duplicates.Count: > 0 })
                {
                    throw ApiError.BadRequest(
                        $"error strict decoding YAML: error converting YAML to JSON: {YamlText.FormatDuplicates(options.Duplicates)}");
                }
                await (patch.IsApply
                    ? ApplyAsync(http, path, (JsonObject)patch.Content, options) : UpdateAsync(http, path, patch.Apply, options, patch));
                break;
            default:
                throw ApiError.MethodNotAllowed(path.Type, http.Request.Method.ToLowerInvariant());
        }
    }

    private Task CreateAsync(HttpContext http, ApiPath path, JsonObject obj, WriteOptions options) =>
        CreateAsync(http, path, obj, Fields(http, path).Ask(null, obj), options);

    private async Task CreateAsync(HttpContext http, ApiPath path, JsonObject obj, Action<JsonObject> own, WriteOptions options)
    {
        if (path.Type.Namespaced && path.Namespace.Length == 0)
        {
            throw path.Type.IsCustom ? ApiError.PageNotFound() : ApiError.NoSuchResource();
        }
        if (path.Type.IsTerminating)
        {
            throw new ApiError(405, "MethodNotAllowed", "create not allowed while custom resource definition is terminating", []);
        }
        var (user, unknown) = (http.Features.Get<UserInfo>()!, options.Unknown(http, path.Type));
        SigningRequests.Sign(path.Type, obj, user);
        JsonObject Create(JsonObject asked)
        {
            var made = admission.ForCreate(path, asked, unknown);
            escalation.Check(user, path.Type, null, made);
            CallHook(http, path.Type, null, made);
            own(made);
            quota.Check(http.Request, path.Type, null, made);
            if (!options.DryRun)
            {
                return cluster.Store.Create(path.Type, made);
            }
            return cluster.Store.Find(path.Type, path.Namespace, made.Name()) is null ? made
                : throw ApiError.AlreadyExists(path.Type, made.Name());
        }

        // What is given to a Service must not be given to another between the choice and the store.
        JsonObject Stored(JsonObject asked) =>
            path.Type == BuiltInTypes.Services ? cluster.Store.Exclusively(() => Create(asked)) : Create(asked);

        var created = GeneratedName.IsRequested(obj) ? GeneratedName.Create(path.Type, obj, Stored) : Stored(obj);
        if (path.Type.Ignored is { } sentence)
        {
            http.Warn(sentence);
        }
        await http.WriteAsync(201, Projection.Of(cluster, http.Request, path.Type).One(created));
    }

    private async Task ReplaceAsync(HttpContext http, ApiPath path, JsonObject obj, WriteOptions options)
    {
        Identity.Check(path, obj);
        Identity.CheckKind(path.Type, obj);
        if (path.Type is { Kind: "Endpoints" or "EndpointSlice" or "Lease" or "Event" } && path.Subresource.Length == 0
            && cluster.Store.Find(path.Type, path.Namespace, path.Name) is null)
        {
            await CreateAsync(http, path with { Name = "" }, obj, options);
            return;
        }
        if (obj.Uid() is { Length: > 0 } uid && cluster.Store.Find(path.Type, path.Namespace, path.Name)?.Uid() is { } found && uid != found)
        {
            throw ApiError.OtherUid(path.Type, path.Namespace, path.Name, uid, found);
        }
        CheckVersion(path, obj.MetaText("resourceVersion") ?? "");
        await UpdateAsync(http, path, _ => (JsonObject)obj.DeepClone(), options);
    }

    private Task UpdateAsync(
        HttpContext http, ApiPath path, Func<JsonObject, JsonObject> change, WriteOptions options, PatchRequest? patch = null)
    {
        var fields = Fields(http, path);
        return UpdateAsync(http, path, (before, current) =>
        {
            var requested = change(current);
            return (requested, fields.Ask(before, requested));
        }, options, patch);
    }

    /// <summary>Server-side apply: over the object that is there, or as a new one.</summary>
    private async Task ApplyAsync(HttpContext http, ApiPath path, JsonObject config, WriteOptions options)
    {
        var fields = Fields(http, path, applies: true);
        var force = http.Request.Query.IsOn("force");
        if (path.Subresource.Length == 0 && cluster.Store.Find(path.Type, path.Namespace, path.Name) is null)
        {
            var (requested, own) = fields.Apply(null, config, force);
            if (requested.Name().Length == 0)
            {
                requested.Metadata()["name"] = path.Name;
            }
            Identity.Check(path, requested);
            try
            {
                await CreateAsync(http, path with { Name = "" }, requested, own, options);
                return;
            }
            catch (ApiError e) when (e.Code == 409 && cluster.Store.Find(path.Type, path.Namespace, path.Name) is not null)
            {
                // Somebody else made it in the meantime: apply over that.
            }
        }
        await UpdateAsync(http, path, (before, _) => fields.Apply(before, config, force), options);
    }

    private async Task UpdateAsync(
        HttpContext http, ApiPath path, Func<JsonObject, JsonObject, (JsonObject Requested, Action<JsonObject> Own)> change,
            WriteOptions options, PatchRequest? patch = null)
    {
        var unknown = options.Unknown(http, path.Type);
        JsonObject? last = null;
        JsonObject? Changed(JsonObject current)
        {
            var before = (JsonObject)current.DeepClone();
            var (requested, own) = change(before, current);
            JsonObject after;
            try
            {
                after = admission.ForUpdate(path, before, requested, unknown);
            }
            catch (ApiError error) when (error.Unreadable is { } why && patch is not null)
            {
                throw ApiError.InvalidPatch(patch.Shown(before), why);
            }
            escalation.Check(http.Features.Get<UserInfo>()!, path.Type, before, after);
            CallHook(http, path.Type, before, after);
            own(after);
            quota.Check(http.Request, path.Type, before, after);
            last = Admission.LetsGo(path.Type, after) ? after : null;
            return last is null ? after : null;
        }
        JsonObject after;
        if (options.DryRun)
        {
            var current = cluster.Store.Find(path.Type, path.Namespace, path.Name) ?? throw ApiError.NotFound(path.Type, path.Name);
            after = Changed((JsonObject)current.DeepClone()) ?? current;
        }
        else
        {
            after = cluster.Store.Update(path.Type, path.Namespace, path.Name, Changed);
        }
        // Watches see what was stored last; the writer sees what it wrote, though that is not kept.
        after = last ?? after;
        await http.WriteAsync(200, Projection.Of(cluster, http.Request, path.Type).One(after));
    }

    private void CallHook(HttpContext http, ResourceType type, JsonObject? before, JsonObject after)
    {
        if (cluster.Options.AdmissionHook is not { } hook
            || (before is not null && JsonNode.DeepEquals(before["spec"], after["spec"]) && JsonNode.DeepEquals(before["data"], after["data"])))
        {
            return;
        }
        var (denial, warning) = hook(before, after);
        if (denial is not null)
        {
            throw ApiError.Forbidden(type, after.Name(), denial);
        }
        if (warning is not null)
        {
            http.Warn(warning);
        }
    }

    private FieldWrite Fields(HttpContext http, ApiPath path, bool applies = false) =>
        new(path.Type, path.Subresource, FieldManagerName.Of(http.Request, applies), cluster.Now());

    /// <summary>
    /// A custom resource is replaced only by someone who has seen it; the genuine server names the resource, not the kind, here.
    /// </summary>
    private void CheckVersion(ApiPath path, string version)
    {
        if (version.Length > 0 && !long.TryParse(version, out _))
        {
            throw path.Type.IsCustom && cluster.Store.Find(path.Type, path.Namespace, path.Name) is null
                ? ApiError.NotFound(path.Type, path.Name) : ApiError.NoVersion(version);
        }
        if (!path.Type.IsCustom || version is not ("" or "0"))
        {
            return;
        }
        if (cluster.Store.Find(path.Type, path.Namespace, path.Name) is null)
        {
            throw ApiError.NotFound(path.Type, path.Name);
        }
        throw ApiError.Invalid(path.Type with { Kind = path.Type.Plural }, path.Name,
            [FieldError.Invalid("metadata.resourceVersion", "0x0", "must be specified for an update")]);
    }
}
