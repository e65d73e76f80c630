using System.Security.Cryptography;
using System.Text;

namespace DemoApp.Lab.KubeApi.Access.Identities;

/// <summary>The people of the workshop: the presenter, who may do everything, and the viewer, who may look.</summary>
internal sealed class StaticTokens(KubeApiOptions options)
{
    /// <summary>The group that the viewer is in and that is bound to the ClusterRole <c>view</c>.</summary>
    public const string Viewers = "workshop:viewers";

    private static readonly UserInfo Presenter = new("presenter", "presenter", [UserInfo.Masters, UserInfo.Authenticated]);
    private static readonly UserInfo Viewer = new("viewer", "viewer", [Viewers, UserInfo.Authenticated]);

    private readonly List<(byte[] Token, UserInfo User)> known =
    [
        .. Assign(Presenter, options.Token, options.DownloadToken),
        .. Assign(Viewer, options.ViewerToken, options.DownloadViewerToken),
    ];

    public UserInfo? Find(string token)
    {
        var asked = Encoding.UTF8.GetBytes(token);
        UserInfo? found = null;
        foreach (var (expected, user) in known)
        {
            // No early end: how long this takes tells nothing about a token.
            found = CryptographicOperations.FixedTimeEquals(asked, expected) ? user : found;
        }
        return found;
    }

    private static IEnumerable<(byte[] Token, UserInfo User)> Assign(UserInfo user, params string?[] tokens) =>
        tokens.Where(token => !string.IsNullOrEmpty(token)).Select(token => (Encoding.UTF8.GetBytes(token!), user));
}
