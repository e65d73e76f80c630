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

    /// <summary>Whether it is for a name or a secret, which stays even if it looks like <c>host:port</c>.</summary>
    public bool NamesText => TextWord().IsMatch(Name) && !NamesAddress && !IsConnectionString;

    /// <summary>How the keys for the same server begin, such as <c>Redis:</c> for <c>Redis:Host</c>; null if it has none.</summary>
    public string? Prefix => AddressWord().Match(Name) is { Success: true } word ? Name[..word.Index] : null;

    /// <summary>The same for the list that it is in, such as <c>Redis:</c> for <c>Redis:Hosts:0:Host</c>.</summary>
    public string? ListPrefix => Prefix is [.. var item, ':'] && Index().IsMatch(item) ? new SettingName(item).Prefix : null;

    private string Name => Index().Replace(Key, "");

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

    [GeneratedRegex(
        "((?i:password|secret|token|key|name|prefix)|" + WordStart + @"(?i:pass|pwd|auth|user|channel|queue|stream|image|tag))[sS]?\z")]
    private static partial Regex TextWord();
}
