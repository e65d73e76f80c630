using System.Security.Cryptography;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Names an object from its <c>generateName</c> prefix, and retries with another suffix if the name is taken.</summary>
internal static class GeneratedName
{
    /// <summary>kube-apiserver makes the same number of attempts.</summary>
    public const int MaxAttempts = 8;

    /// <summary>Prefix and five-character suffix must fit the 63 characters of a DNS label.</summary>
    private const int MaxPrefixLength = 58;

    public static bool IsRequested(JsonObject obj) => obj.Name().Length == 0 && obj.MetaText("generateName") is { Length: > 0 };

    public static string Join(string prefix, string suffix) =>
        (prefix.Length > MaxPrefixLength ? prefix[..MaxPrefixLength] : prefix) + suffix;

    /// <param name="obj">Is not changed: each attempt names a copy.</param>
    /// <param name="create">Throws <see cref="ApiError.AlreadyExists"/> where the name is taken.</param>
    /// <param name="nextSuffix">Supplies the suffixes. The default is five random consonants and digits.</param>
    /// <exception cref="ApiError">409 if every name was taken, or any other error of <paramref name="create"/>.</exception>
    public static JsonObject Create(ResourceType type, JsonObject obj, Func<JsonObject, JsonObject> create, Func<string>? nextSuffix = null)
    {
        for (var attempt = 1; ; attempt++)
        {
            var named = (JsonObject)obj.DeepClone();
            var name = Join(obj.MetaText("generateName")!, (nextSuffix ?? RandomSuffix)());
            named.Metadata()["name"] = name;
            try
            {
                return create(named);
            }
            catch (ApiError error) when (error.Reason == "AlreadyExists")
            {
                if (attempt == MaxAttempts)
                {
                    throw ApiError.NoNameLeft(type, name);
                }
            }
        }
    }

    private static string RandomSuffix() => RandomNumberGenerator.GetString("bcdfghjklmnpqrstvwxz2456789", 5);
}
