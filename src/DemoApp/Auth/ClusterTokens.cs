using System.Security.Claims;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Auth;

/// <summary>
/// Bearer tokens of the home cluster, where they are let in (<c>Presenter:ClusterTokens</c>): who may break the rec by kubectl is a
/// presenter here. What each operation needs is asked for that one again.
/// </summary>
internal sealed partial class ClusterTokens(ClusterApis clusters, PresenterOptions options, ILogger<ClusterTokens> logger)
{
    public bool AreLetIn => options.ClusterTokens;

    /// <returns>Whose it is, a presenter or not; null: nobody's that is known, or nobody could say.</returns>
    public async Task<ClaimsPrincipal?> FindAsync(string text, string scheme, CancellationToken ct)
    {
        var (home, token) = (clusters.Home.Config, new ClusterToken(text, options.TokenAudience));
        var users = clusters.Home.Users;
        try
        {
            if (await users.NameAsync(token, ct) is not { } name)
            {
                return null;
            }
            var may = await users.AskAsync(token, AccessNeeds.PatchRec(home.Rec)[0], ct);
            var user = may.Allowed == true ? Presenter.Principal(scheme, PlainText.Of(name)) : Presenter.Nobody(scheme, may.Sentence);
            // Lives as long as the request: this principal is never written into a cookie.
            ((ClaimsIdentity)user.Identity!).BootstrapContext = token;
            return user;
        }
        catch (ApiAnswerException e)
        {
            Log.NotAsked(logger, e.Message);
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Rejected a bearer token, because the cluster could not check it: {Why}")]
        public static partial void NotAsked(ILogger logger, string why);
    }
}
