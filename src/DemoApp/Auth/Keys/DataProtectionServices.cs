using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.Options;

namespace DemoApp.Auth.Keys;

/// <summary>Section <c>DataProtection</c>.</summary>
internal sealed class DataProtectionKeyOptions
{
    /// <summary>The secret that all replicas share. Without it, the secret of the <see cref="SessionFile"/> is used.</summary>
    public string Key { get; set => field = value?.Trim() ?? ""; } = "";
}

/// <summary>Sets up the key that protects the cookies.</summary>
internal static class DataProtectionServices
{
    /// <summary>Needs a <see cref="SessionFile"/> among the services, unless <c>DataProtection:Key</c> is set.</summary>
    public static IServiceCollection AddCookieProtection(this IServiceCollection services)
    {
        services.AddOptions<DataProtectionKeyOptions>().BindConfiguration("DataProtection").ValidateOnStart();
        services.AddSingleton<IValidateOptions<DataProtectionKeyOptions>, KeyValidator>();
        // The application name is part of every purpose: changing it invalidates all cookies.
        services.AddDataProtection().SetApplicationName("DemoApp").DisableAutomaticKeyGeneration();
        services.AddOptions<KeyManagementOptions>()
            .Configure<IServiceProvider>((options, provider) => options.XmlRepository = new DerivedKeyRepository(GetSecret(provider)));
        return services;
    }

    private static string GetSecret(IServiceProvider services)
    {
        if (services.GetRequiredService<IOptions<DataProtectionKeyOptions>>().Value.Key is { Length: > 0 } shared)
        {
            return shared;
        }
        // The key includes the configured passcode, so that a new passcode invalidates every cookie.
        var passcode = services.GetRequiredService<IConfiguration>()["Presenter:Passcode"]?.Trim();
        return $"{services.GetRequiredService<SessionFile>().Secret} {passcode}";
    }

    private sealed class KeyValidator : IValidateOptions<DataProtectionKeyOptions>
    {
        private const int MinLength = PresenterSecrets.MinCookieKeyLength;

        public ValidateOptionsResult Validate(string? name, DataProtectionKeyOptions options) => options.Key.Length is 0 or >= MinLength
            ? ValidateOptionsResult.Success
            : ValidateOptionsResult.Fail(
                $"DataProtection:Key has {options.Key.Length} characters. Use at least {MinLength} random ones, the same in every replica "
                + "(openssl rand -base64 32), or leave it empty.");
    }
}
