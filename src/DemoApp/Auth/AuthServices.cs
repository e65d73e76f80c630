using DemoApp.Auth.Issuer;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace DemoApp.Auth;

internal static class AuthServices
{
    private const string Cookie = CookieAuthenticationDefaults.AuthenticationScheme;
    private const string Bearer = "PresenterBearer";

    /// <summary>Adds the presenter: cookie for the console, passcode as bearer token for scripts, one policy for both.</summary>
    public static IServiceCollection AddAuth(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<PresenterOptions>()
            .BindAndValidate(configuration.GetSection("Presenter"))
            .Validate(options => options.FindErrors(ListenAddresses.Read(configuration)))
            .ValidateOnStart();
        services.AddSingleton<PresenterKeys>();
        services.AddSingleton<PasscodeEntry>();
        services.AddSingleton<GuessLimit>();
        services.AddSingleton<KnownBrowsers>();
        services.AddSingleton<PresenterSessions>();
        services.AddSingleton<ClusterTokens>();
        services.AddSingleton<ContextMask>();
        services.AddHostedService<SignOuts>();
        var authentication = services.AddAuthentication("Presenter")
            .AddPolicyScheme("Presenter", null, o => o.ForwardDefaultSelector = http => http.Request.HasToken() ? Bearer : Cookie)
            .AddScheme<AuthenticationSchemeOptions, PresenterBearerHandler>(Bearer, null)
            .AddCookie(Cookie, o =>
            {
                o.Cookie.Name = "demoapp-presenter";
                o.CookieManager = new SharedHostCookieManager(value => o.TicketDataFormat.Unprotect(value) is not null);
                o.Cookie.HttpOnly = true;
                o.Cookie.SameSite = SameSiteMode.Strict;
                o.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
                o.ExpireTimeSpan = TimeSpan.FromHours(12);
                o.SlidingExpiration = true;
                o.Events.OnValidatePrincipal = PresenterSessions.CheckAsync;
                o.Events.OnRedirectToLogin = c => c.HttpContext.ChallengeAsync(Bearer);
                o.Events.OnRedirectToAccessDenied = c => c.HttpContext.ForbidAsync(Bearer);
            });
        if (configuration.GetSection(IssuerOptions.Section) is var issuer && issuer.Exists())
        {
            services.AddOptions<IssuerOptions>().BindAndValidate(issuer).Validate(options => options.FindErrors()).ValidateOnStart();
            authentication.AddIssuer();
        }
        services.AddAuthorizationBuilder().AddPolicy(
            Presenter.Policy,
                policy => policy.RequireAuthenticatedUser().RequireAssertion(context => context.User.IsPresenter() && FromHere(context)));
        return services;
    }

    private static bool FromHere(AuthorizationHandlerContext context) =>
        context.Resource is not HttpContext http || http.Request.HasToken() || HttpMethods.IsGet(http.Request.Method)
            || OwnPages.Sent(http.Request);
}
