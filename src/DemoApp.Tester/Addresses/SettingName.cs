using System.Text.RegularExpressions;

namespace DemoApp.Tester.Addresses;

/// <summary>What a configuration key says about its value. It goes by whole words, because "RequiredIssuer" has "redis" in it.</summary>
internal sealed partial record SettingName(string Key)
{
    private const string WordStart = "((?<![A-Za-z])|(?<=[a-z])(?=[A-Z])|(?<=(?i:redis|valkey)))";

    public bool NamesRedis => RedisWord().IsMatch(Key);

    public bool IsListItem => Index().IsMatch(Key);

    public bool IsConnectionString => ConnectionStringKey().IsMatch(Name);

    /// <summary>Whether it ends in a word for an address, or is called Redis or Valkey itself.</summary>
    public bool NamesAddress => AddressWord().IsMatch(Name) || RedisKey().IsMatch(Name);

    public bool NamesUrlOrSocket => UrlOrSocketWord().IsMatch(Name);

    /// <summary>Whether any value under it is meant to lead to Redis, whatever its form.</summary>
    public bool PromisesRedis => NamesRedis && (IsConnectionString || AddressWord().IsMatch(Name) || NamesUrlOrSocket);

    public bool EndsInHost => NamesAddress && HostWord().IsMatch(Key);

    /// <summary>Whether it is for a name or a secret, which stays even if it looks like <c>host:port</c>.</summary>
    public bool NamesText => TextWord().IsMatch(Name) && !NamesAddress && !IsConnectionString;

    /// <summary>How the keys for the same server begin, such as <c>Redis:</c> for <c>Redis:Host</c>; null if it has none.</summary>
    public string? Prefix => AddressWord().Match(Name) is { Success: true } word ? Name[..word.Index] : null;

    /// <summary>Its list of servers, such as <c>Redis:Hosts</c> for <c>Redis:Hosts:0:Host</c>; null if it is in none.</summary>
    public string? List
    {
        get
        {
            if (IsListItem)
            {
                return Name;
            }
            var item = new SettingName(Prefix?.TrimEnd(':') ?? "");
            return item is { IsListItem: true, Prefix: not null } ? item.Name : null;
        }
    }

    /// <summary>How the keys for its credentials, TLS and database may begin. Without a prefix, the variable USER would count.</summary>
    public IEnumerable<string> SiblingPrefixes => FindSiblingPrefixes()
        .Where(prefix => prefix != "" && !prefix.Equals("ConnectionStrings:", StringComparison.OrdinalIgnoreCase)).Distinct();

    private string Name => Index().Replace(Key, "");

    private List<string> FindSiblingPrefixes()
    {
        if (Prefix is { } prefix)
        {
            return [prefix, new SettingName(List ?? "").Prefix ?? ""];
        }
        if (UrlOrSocketWord().Match(Name) is { Success: true } word)
        {
            return [Name[..word.Index]];
        }
        List<string> prefixes = [Name, $"{Name}_"];
        // The section of App:Redis is about more than Redis, and so is the first word of CELERY_BROKER.
        var section = Name[..(Name.LastIndexOf(':') + 1)];
        if (!RedisWord().IsMatch(Name[section.Length..]))
        {
            prefixes.Add(section);
        }
        var firstWords = Name[..(Name.LastIndexOf('_') + 1)];
        if (RedisWord().IsMatch(firstWords))
        {
            prefixes.Add(firstWords);
        }
        return prefixes;
    }

    [GeneratedRegex(@":\d+\z")]
    private static partial Regex Index();

    /// <summary>Capitals join words, as in REDISHOST and SESSIONREDIS, so only the English words that begin alike are left out.</summary>
    [GeneratedRegex(WordStart + "(?i:(io|my)?redis(?!trib|tric|cov|coun|play|patch)|valkey)|(?i:redis)(?![A-Za-z])")]
    private static partial Regex RedisWord();

    [GeneratedRegex(@"(\A|:)(redis|valkey)\z", RegexOptions.IgnoreCase)]
    private static partial Regex RedisKey();

    [GeneratedRegex(@"\AConnectionStrings:|connection_?string\z", RegexOptions.IgnoreCase)]
    private static partial Regex ConnectionStringKey();

    /// <summary>SslHost is the name in a certificate.</summary>
    [GeneratedRegex(
        WordStart + @"(?i:(?<!(ssl|tls)_?)(host(_?name)?|server|end_?point|addr(ess(es)?)?|configuration|connection_?string)s?)\z")]
    private static partial Regex AddressWord();

    [GeneratedRegex(WordStart + @"(?i:ur[li]s?|socket)\z")]
    private static partial Regex UrlOrSocketWord();

    [GeneratedRegex(@"host(_?name)?\z", RegexOptions.IgnoreCase)]
    private static partial Regex HostWord();

    [GeneratedRegex(
        "((?i:password|secret|token|key|name|prefix)|" + WordStart + @"(?i:pass|pwd|auth|user|channel|queue|stream|image|tag))[sS]?\z")]
    private static partial Regex TextWord();
}
