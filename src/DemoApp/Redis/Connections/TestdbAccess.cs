using System.Net;
using StackExchange.Redis;

namespace DemoApp.Redis.Connections;

/// <summary>Where a database is and how to get in, for calls and probes alike.</summary>
/// <param name="address">host:port, followed by options of StackExchange.Redis after commas.</param>
/// <param name="redb">The RedisEnterpriseDatabase that says what is missing in them; null: nothing is.</param>
internal sealed class TestdbAccess(string address, AccessFiles files, string? redb = null)
{
    private volatile RedbConnectionInfo? told = redb is null ? RedbConnectionInfo.Nothing : null;
    private volatile string obstacle = "Kubernetes has not answered yet";
    private volatile Known? known;

    /// <summary>host:port, for people.</summary>
    public string Endpoint { get; } = address.Split(',')[0];

    /// <summary>Whether the address or a file has the password.</summary>
    public bool HasPassword => files.Password is not null || !string.IsNullOrEmpty(ConfigurationOptions.Parse(address).Password);

    /// <summary>From now on, connections are made with this.</summary>
    public void Tell(RedbConnectionInfo now) => told = now;

    /// <summary>Why Kubernetes does not say how to connect. What it said before stays in use.</summary>
    public void TellObstacle(string reason) => obstacle = reason;

    /// <summary>
    /// The settings for a connection made now. They are the same object for as long as nothing has changed: copy it before changing it.
    /// </summary>
    /// <exception cref="AccessException">A file is of no use, or Kubernetes has not said how to connect.</exception>
    public ConfigurationOptions Read()
    {
        var texts = files.Read();
        var said = told ?? throw new AccessException($"port and password of the RedisEnterpriseDatabase {redb} are not known: {obstacle}");
        if (known is not { } last || last.Texts != texts || last.Told != said)
        {
            known = last = new(texts, said, Settings(texts, said));
        }
        return last.Settings;
    }

    /// <summary>Whether a connection made now would have these settings.</summary>
    public bool IsUnchanged(ConfigurationOptions settings)
    {
        try
        {
            return Read() == settings;
        }
        catch (AccessException)
        {
            return false;
        }
    }

    private ConfigurationOptions Settings(AccessFiles texts, RedbConnectionInfo said)
    {
        // As other Redis clients do: where the lists of revoked certificates are out of reach, no connection would be made. Options that
        // follow overrule it.
        var settings = ConfigurationOptions.Parse($"checkCertificateRevocation=false,{address}");
        settings.User = texts.User ?? settings.User;
        settings.Password = texts.Password ?? settings.Password ?? said.Password;
        settings.Ssl |= said.UsesTls;
        if (said.Port is { } port && settings.EndPoints[0] is DnsEndPoint { Port: 0 } name)
        {
            settings.EndPoints[0] = new DnsEndPoint(name.Host, port);
        }
        if (settings.Ssl)
        {
            settings.SslClientAuthenticationOptions = new TlsSettings(settings, texts).For;
        }
        return settings;
    }

    private sealed record Known(AccessFiles Texts, RedbConnectionInfo Told, ConfigurationOptions Settings);
}
