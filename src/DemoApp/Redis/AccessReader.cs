using System.Globalization;
using DemoApp.Redis.Connections;
using Microsoft.Extensions.Configuration;
using StackExchange.Redis;

namespace DemoApp.Redis;

/// <summary>Reads and checks the addresses, passwords and certificates of one entry of the section <c>Clusters</c>.</summary>
internal static class AccessReader
{
    public static AccessFiles Files(IConfigurationSection entry)
    {
        return new(
            File(AccessFiles.UserSetting), File(AccessFiles.PasswordSetting), File(AccessFiles.CaSetting),
            File(AccessFiles.CertificateSetting), File(AccessFiles.KeySetting));

        string? File(string setting) => string.IsNullOrWhiteSpace(entry[setting]) ? null : entry[setting];
    }

    public static void Check(IConfigurationSection entry, SiteConfig site, List<string> mistakes)
    {
        var usesTls = CheckAddress($"{entry.Path}:Testdb", site.Testdb, needsPort: site.Redb is null, mistakes);
        if (site.Federated is { } federated)
        {
            usesTls |= CheckAddress($"{entry.Path}:Federated", federated, needsPort: true, mistakes);
        }
        if (site.Files is { Key: not null, Certificate: null })
        {
            mistakes.Add($"{entry.Path}:{AccessFiles.KeySetting} is set without {AccessFiles.CertificateSetting}. Set both.");
        }
        if (!usesTls && site.Redb is null && site.Files is { Ca: not null } or { Certificate: not null })
        {
            var setting = site.Files.Ca is null ? AccessFiles.CertificateSetting : AccessFiles.CaSetting;
            mistakes.Add($"{entry.Path}:{setting} is for TLS, but {entry.Path}:Testdb does not use it. Add ,ssl=true to the address.");
        }
        try
        {
            site.Access.Read();
        }
        catch (AccessException error) when (error.Setting is null)
        {
            // Kubernetes is asked once the program runs.
        }
        catch (AccessException error)
        {
            mistakes.Add($"{entry.Path}:{error.Setting} is '{entry[error.Setting!]}', but this file {error.Fault}.");
        }
        catch (ArgumentException)
        {
            // No address: said already.
        }
    }

    /// <returns>Whether it uses TLS.</returns>
    private static bool CheckAddress(string key, string value, bool needsPort, List<string> mistakes)
    {
        try
        {
            if (ConfigurationOptions.Parse(value) is { EndPoints.Count: 1 } parsed && (HasPort(value) || !(needsPort || value.Split(',')[0].Contains(':'))))
            {
                return parsed.Ssl;
            }
            // Behind a comma it may hold a password.
            mistakes.Add($"{key} is '{value.Split(',')[0]}'. Use one host:port, such as 127.0.0.1:11069.");
        }
        catch (ArgumentException)
        {
            // The library's message may quote a part of the password.
            mistakes.Add($"{key} is '{value.Split(',')[0]}' with an option that StackExchange.Redis does not accept. Check what follows the comma.");
        }
        return false;
    }

    private static bool HasPort(string value)
    {
        var address = value.Split(',')[0];
        var colon = address.LastIndexOf(':');
        return colon > 0 && int.TryParse(address.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            && port is > 0 and < 65536;
    }
}
