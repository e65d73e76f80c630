using DemoApp.Lab.KubeApi.Store;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Lab.KubeApi.Access.Identities;

/// <summary>Finds who asks. Without a token it is system:anonymous; with a wrong one, nobody.</summary>
internal sealed class Authenticator(ApiCluster cluster, ServiceAccountTokens accounts)
{
    private readonly StaticTokens people = new(cluster.Options);

    /// <summary>Whom this server's own tokens are meant for.</summary>
    public static IReadOnlyList<string> Audiences { get; } = [ServiceAccountTokens.Issuer];

    /// <exception cref="ApiError">401 for a wrong token.</exception>
    public async Task<UserInfo> AuthenticateAsync(HttpContext http) => BearerToken.Of(http) is { } token
        ? await FindAsync(token, Audiences) ?? throw ApiError.Unauthorized()
        : UserInfo.Anonymous;

    public async Task<UserInfo?> FindAsync(string token, IReadOnlyCollection<string> audiences)
    {
        // As in kube-apiserver, a static token has only the server's own audiences.
        if (audiences.Any(Audiences.Contains) && people.Find(token) is { } person)
        {
            return person;
        }
        return await accounts.FindAsync(token, audiences);
    }
}
