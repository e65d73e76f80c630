using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

internal enum SiblingKind
{
    Tls,
    TlsHost,
    User,
    Password,
    Database,
}

/// <summary>A key beside an address, such as <c>Redis:Password</c>, that has what a connection string would have as an option.</summary>
internal sealed partial record SiblingKey(string Key, SiblingKind Kind, string Value)
{
    /// <param name="prefix">How the keys of that server begin.</param>
    /// <returns>Null if the key is about something else.</returns>
    public static SiblingKey? Parse(string prefix, string key, string value)
    {
        if (value == "" || !key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }
        var groups = Ending().Match(key[prefix.Length..]).Groups;
        return Enum.GetValues<SiblingKind>().Where(kind => groups[$"{kind}"].Success && CanHave(kind, value))
            .Select(kind => new SiblingKey(key, kind, value)).FirstOrDefault();
    }

    /// <summary>Returns the value that suits the test's Redis.</summary>
    public string GetValue(TestAddress address) => Kind switch
    {
        SiblingKind.Tls when Value is "0" or "1" => address.Options.UsesTls ? "1" : "0",
        SiblingKind.Tls => address.Options.UsesTls ? "true" : "false",
        SiblingKind.User => address.Server.User ?? "",
        SiblingKind.Password => address.Server.Password ?? "",
        SiblingKind.Database => $"{address.Server.Database}",
        _ => "",
    };

    /// <summary>A section may also have the name of a SQL database, or the URL of a service called Auth.</summary>
    private static bool CanHave(SiblingKind kind, string value) =>
        kind == SiblingKind.Database ? int.TryParse(value, out _) : !RedisUrl.HasScheme(value);

    [GeneratedRegex(
        @"\A((?<Tls>((use|enable)_?)?(ssl|tls)(_?enabled)?|(ssl|tls):enabled)|(?<TlsHost>(ssl|tls)_?host)|(?<User>user(_?name)?)"
        + @"|(?<Password>password|pass|pwd|auth|access_?key)|(?<Database>db|(default_?)?database))\z",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex Ending();
}
