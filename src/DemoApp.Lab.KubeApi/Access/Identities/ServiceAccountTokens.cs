using System.Security.Cryptography;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace DemoApp.Lab.KubeApi.Access.Identities;

/// <summary>
/// Tokens of ServiceAccounts, signed by the cluster's key. A token is good until it expires or its account, or the object it is
/// bound to, is gone.
/// </summary>
internal sealed class ServiceAccountTokens : IDisposable
{
    public const string Issuer = "https://kubernetes.default.svc";
    private const string Private = "kubernetes.io";
    private readonly ApiCluster cluster;
    private readonly ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly JsonWebTokenHandler handler = new() { SetDefaultTimesOnTokenCreation = false };
    private readonly SigningCredentials credentials;

    public ServiceAccountTokens(ApiCluster cluster)
    {
        this.cluster = cluster;
        if (cluster.Options.ServiceAccountKey is { } pem)
        {
            key.ImportFromPem(pem);
        }
        var signingKey = new ECDsaSecurityKey(key)
        {
            KeyId = Base64UrlEncoder.Encode(SHA256.HashData(key.ExportSubjectPublicKeyInfo())),
            // The library's process-wide cache would keep using this key after it is disposed.
            CryptoProviderFactory = new() { CacheSignatureProviders = false },
        };
        credentials = new(signingKey, SecurityAlgorithms.EcdsaSha256);
    }

    /// <summary>The types a token may be bound to.</summary>
    public static IReadOnlyList<ResourceType> Bindable { get; } = [BuiltInTypes.Pods, BuiltInTypes.Secrets];

    /// <param name="bound">The Pod or Secret the token ends with; null for none.</param>
    public string Issue(JsonObject account, IReadOnlyList<string> audiences, long seconds, (ResourceType Type, JsonObject Object)? bound)
    {
        var now = cluster.Time.GetUtcNow().ToUnixTimeSeconds();
        var about = new JsonObject { ["namespace"] = account.Namespace(), ["serviceaccount"] = Reference(account) };
        if (bound is { } to)
        {
            about[to.Type.Singular] = Reference(to.Object);
        }
        var claims = new JsonObject
        {
            ["aud"] = new JsonArray([.. audiences.Select(a => (JsonNode)a)]), ["exp"] = now + seconds, ["iat"] = now, ["iss"] = Issuer,
            ["jti"] = Guid.NewGuid().ToString(), [Private] = about, ["nbf"] = now,
            ["sub"] = ServiceAccountUser.Name(account.Namespace(), account.Name()),
        };
        return handler.CreateToken(claims.ToJsonString(), credentials);
    }

    /// <returns>The account as a user; null for a token that is not, or no longer, good for any of these audiences.</returns>
    public async Task<UserInfo?> FindAsync(string token, IReadOnlyCollection<string> audiences)
    {
        if (await ValidateAsync(token, audiences) is not { } claims
            || claims[Private] is not JsonObject about || about["namespace"].AsText() is not { } ns)
        {
            return null;
        }
        if (!Lives(BuiltInTypes.ServiceAccounts, ns, about["serviceaccount"])
            || Bindable.Any(t => about[t.Singular] is { } to && !Lives(t, ns, to)))
        {
            return null;
        }
        var account = about["serviceaccount"]!;
        return new(ServiceAccountUser.Name(ns, account["name"].AsText()!), account["uid"].AsText()!, ServiceAccountUser.Groups(ns))
        {
            Extra = Extra(claims, about["pod"]),
        };
    }

    public void Dispose() => key.Dispose();

    /// <returns>The claims, or null if signature, issuer, audience or lifetime is wrong.</returns>
    private async Task<JsonObject?> ValidateAsync(string token, IReadOnlyCollection<string> audiences)
    {
        var result = await handler.ValidateTokenAsync(token, new()
        {
            IssuerSigningKey = credentials.Key,
            ValidAlgorithms = [credentials.Algorithm],
            ValidIssuer = Issuer,
            ValidAudiences = audiences,
            IgnoreTrailingSlashWhenValidatingAudience = false,
            // The default reads the system's clock and allows five minutes of skew.
            LifetimeValidator = (_, expires, _, _) => cluster.Time.GetUtcNow().UtcDateTime < expires,
        });
        return result is { IsValid: true, SecurityToken: JsonWebToken jwt }
            ? JsonNode.Parse(Base64UrlEncoder.DecodeBytes(jwt.EncodedPayload)) as JsonObject
            : null;
    }

    private bool Lives(ResourceType type, string ns, JsonNode? reference) =>
        reference?["name"].AsText() is { } name && cluster.Store.Find(type, ns, name) is { } obj && obj.Uid() == reference["uid"].AsText();

    private static JsonObject Reference(JsonObject obj) => new() { ["name"] = obj.Name(), ["uid"] = obj.Uid() };

    private static Dictionary<string, IReadOnlyList<string>> Extra(JsonObject claims, JsonNode? pod)
    {
        var extra = new Dictionary<string, IReadOnlyList<string>>
        {
            ["authentication.kubernetes.io/credential-id"] = [$"JTI={claims["jti"].AsText()}"],
        };
        if (pod is not null)
        {
            extra["authentication.kubernetes.io/pod-name"] = [pod["name"].AsText()!];
            extra["authentication.kubernetes.io/pod-uid"] = [pod["uid"].AsText()!];
        }
        return extra;
    }
}
