using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Whether an object is what its address says: of that kind and version, in that namespace, with a name one may give.</summary>
internal static partial class Identity
{
    public const string SubdomainRule = "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', "
        + "and must start and end with an alphanumeric character (e.g. 'example.com', "
        + @"regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";

    /// <summary>Refuses an object whose name or namespace is not the address's.</summary>
    public static void Check(ApiPath path, JsonObject obj)
    {
        if (obj.Name() is not { Length: > 0 } name)
        {
            throw ApiError.BadRequest($"the name of the object ({path.Name} based on URL) was undeterminable: name must be provided");
        }
        if (name != path.Name)
        {
            throw ApiError.BadRequest($"the name of the object ({name}) does not match the name on the URL ({path.Name})");
        }
        if (obj.Namespace() is { Length: > 0 } ns && path.Type.Namespaced && ns != path.Namespace)
        {
            throw ApiError.BadRequest("the namespace of the provided object does not match the namespace sent on the request");
        }
    }

    /// <exception cref="ApiError">400 for a body that is no such object.</exception>
    public static void CheckKind(ResourceType type, JsonObject obj)
    {
        var (version, kind) = (obj["apiVersion"].AsText(), obj["kind"].AsText() ?? "");
        if (!type.IsCustom)
        {
            CheckBuiltIn(type, version is null or "" ? type.ApiVersion : version, kind.Length == 0 ? type.Kind : kind);
            (obj["apiVersion"], obj["kind"]) = (type.ApiVersion, type.Kind);
            return;
        }
        if (version != type.ApiVersion)
        {
            throw ApiError.BadRequest(
                $"the API version in the data ({version}) does not match the expected API version ({type.ApiVersion})");
        }
    }

    /// <summary>A custom resource is read whatever it says it is, and refused afterwards.</summary>
    /// <exception cref="ApiError">422 for an object that has become another.</exception>
    public static void CheckCustom(ResourceType type, JsonObject obj)
    {
        if (!type.IsCustom)
        {
            return;
        }
        var (version, kind) = (obj.FieldText("apiVersion"), obj.FieldText("kind"));
        if (kind.Length == 0)
        {
            throw ApiError.CannotRead(type, $"Object 'Kind' is missing in '{obj.ToText()}'");
        }
        FieldError[] mistakes =
        [
            .. kind == type.Kind ? [] : (FieldError[])[FieldError.Invalid("kind", $"\"{kind}\"", $"must be {type.Kind}")],
            .. version == type.ApiVersion ? [] : (FieldError[])[FieldError.Invalid("apiVersion", $"\"{version}\"", $"must be {type.ApiVersion}")],
        ];
        if (mistakes.Length > 0)
        {
            var group = version.Contains('/', StringComparison.Ordinal) ? version[..version.IndexOf('/', StringComparison.Ordinal)] : "";
            throw ApiError.Invalid(type with { Kind = kind, Group = group }, obj.Name(), mistakes);
        }
    }

    /// <summary>An object of another kind is read as what it says it is, and then cannot become what was asked for.</summary>
    private static void CheckBuiltIn(ResourceType type, string version, string kind)
    {
        if (version == type.ApiVersion && kind == type.Kind)
        {
            return;
        }
        var group = version.Contains('/', StringComparison.Ordinal) ? version[..version.IndexOf('/', StringComparison.Ordinal)] : "";
        var number = version[(version.LastIndexOf('/') + 1)..];
        var isKnown = BuiltInTypes.All.Any(one => one.Group == group && one.Version == number && one.Kind == kind);
        var why = !isKnown ? $"no kind \"{kind}\" is registered for version \"{version}\" in scheme \"pkg/api/legacyscheme/scheme.go:30\""
            : $"converting ({number}.{kind}) to ({(type.Group.Length == 0 ? "core" : type.Group.Split('.')[0])}.{type.Kind}): unknown conversion";
        throw ApiError.CannotRead(type, why, kind, number);
    }

    /// <summary>Puts an object into the namespace of its address, which must be there and not about to go.</summary>
    /// <exception cref="ApiError">400 for another namespace, 404 or 403 where nothing can be made.</exception>
    public static void CheckNamespace(ApiCluster cluster, ApiPath path, JsonObject obj)
    {
        if (!path.Type.Namespaced)
        {
            obj.Metadata().Remove("namespace");
            return;
        }
        if (obj.Namespace() is { Length: > 0 } ns && ns != path.Namespace)
        {
            throw ApiError.BadRequest("the namespace of the provided object does not match the namespace sent on the request");
        }
        obj.Metadata()["namespace"] = path.Namespace;
        var home = cluster.Store.Find(BuiltInTypes.Namespaces, "", path.Namespace)
            ?? throw ApiError.NotFound(BuiltInTypes.Namespaces, path.Namespace);
        if (home.IsDeleting())
        {
            throw ApiError.NamespaceTerminating(path.Type, obj.Name(), path.Namespace);
        }
    }

    public static void CheckName(ResourceType type, JsonObject obj)
    {
        var name = obj.Name();
        if (name.Length == 0)
        {
            throw ApiError.Invalid(type, "", [FieldError.Required("metadata.name", "name or generateName is required")]);
        }
        if (BuiltInTypes.AccessRules.Contains(type))
        {
            return;
        }
        // The beginning of a name may end with a dash, as no name may.
        var beginning = obj.MetaText("generateName") ?? "";
        var mistakes = (beginning.Length == 0 ? [] : NameRules.Validate(type, beginning.EndsWith('-') ? $"{beginning[..^1]}a" : beginning))
            .Select(why => FieldError.Invalid("metadata.generateName", $"\"{beginning}\"", why))
            .Concat(NameRules.Validate(type, name).Select(why => FieldError.Invalid("metadata.name", $"\"{name}\"", why))).ToArray();
        if (mistakes.Length > 0)
        {
            throw ApiError.Invalid(type, name, mistakes);
        }
    }

    public static bool IsSubdomain(string name) => Subdomain().IsMatch(name);

    [GeneratedRegex(@"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")]
    private static partial Regex Subdomain();
}
