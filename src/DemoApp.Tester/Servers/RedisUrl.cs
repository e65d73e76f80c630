using System.Globalization;

namespace DemoApp.Tester.Servers;

/// <summary>The address and credentials of a server, from <c>redis[s]://[USER]:PASSWORD@HOST:PORT/DATABASE</c>.</summary>
internal sealed record RedisUrl(string Host, int Port, bool UsesTls = false, string? User = null, string? Password = null, int Database = 0)
{
    /// <returns>Null if the text is no such URL.</returns>
    public static RedisUrl? Parse(string text)
    {
        var database = 0;
        if (!Uri.TryCreate(text, UriKind.Absolute, out var uri) || uri is not { Scheme: "redis" or "rediss", Host: not "", Query: "" }
            || (uri.AbsolutePath != "/"
                && !int.TryParse(uri.AbsolutePath[1..], NumberStyles.None, CultureInfo.InvariantCulture, out database)))
        {
            return null;
        }
        // As in redis-cli, a single word before the @ is the password.
        string?[] credentials = [null, .. uri.UserInfo.Split(':', 2).Select(part => part is "" ? null : Uri.UnescapeDataString(part))];
        var port = uri.IsDefaultPort ? 6379 : uri.Port;
        return new(uri.DnsSafeHost, port, uri.Scheme is "rediss", credentials[^2], credentials[^1], database);
    }

    /// <summary>Returns the URL of a proxy in front of this server. It has the same credentials.</summary>
    public string ToProxyUrl(string host, int port, bool hasTls = false)
    {
        var credentials = Password is null ? "" : $"{Uri.EscapeDataString(User ?? "")}:{Uri.EscapeDataString(Password)}@";
        return $"{(hasTls ? "rediss" : "redis")}://{credentials}{host}:{port}{(Database == 0 ? "" : $"/{Database}")}";
    }

    /// <summary>Returns the same in the format of StackExchange.Redis. A temporary authority has no list of revocations.</summary>
    public string ToConnectionString(string host, int port, bool hasTls = false) =>
        $"{host}:{port}{(User is null ? "" : $",user={User}")}{(Password is null ? "" : $",password={Password}")}"
        + (Database == 0 ? "" : $",defaultDatabase={Database}") + (hasTls ? ",ssl=true,checkCertificateRevocation=false" : "");

    public override string ToString() => $"{Host}:{Port}";
}
