using System.Net;

namespace DemoApp.Tester.Addresses;

/// <summary>Decides which of the user's addresses get the test's, which stay, and which the user has to decide on.</summary>
internal sealed class Replacements
{
    private readonly OwnSettings own;
    private readonly TestAddress address;
    private readonly EnvOptions env;
    private readonly IReadOnlyList<Setting> settings;
    private readonly Dictionary<string, string> effective;

    /// <summary>The addresses that the user has kept or set, and those that get the test's.</summary>
    private readonly List<FoundAddress> exempt, replaced;

    /// <param name="settings">What the command line and the launch profile set on top of <paramref name="own"/>.</param>
    public Replacements(OwnSettings own, IReadOnlyList<Setting> settings, TestAddress address)
    {
        (this.own, this.settings, this.address, env) = (own, settings, address, new(address.Options.Variables));
        effective = new(own.Values, StringComparer.OrdinalIgnoreCase);
        foreach (var setting in settings.Where(setting => !setting.IsComputed))
        {
            effective[setting.Key] = setting.Value;
        }
        var found = new AddressFinder(effective).Find();
        exempt = found.FindAll(IsExempt);
        // What one program of a script overrides, the next one still reads from the files.
        var all = found.UnionBy(new AddressFinder(own.Values).Find(), setting => setting.Key, StringComparer.OrdinalIgnoreCase);
        replaced = [.. all.Where(setting => !IsExempt(setting) && !LeadsToTest(setting))];
    }

    /// <summary>Whether any of the user's addresses gets the test's.</summary>
    public bool HasFoundAddress => replaced is not [];

    /// <summary>The variables for the addresses that the usual variables and <c>--env</c> do not replace.</summary>
    public IEnumerable<KeyValuePair<string, string>> Templates => replaced.SelectMany(found => found.Templates)
        .Where(template => !UsualVariables.Has(template.Key) && !env.Names(template.Key))
        .DistinctBy(template => template.Key, StringComparer.OrdinalIgnoreCase);

    /// <summary>The keys beside those addresses whose values do not suit the test's Redis.</summary>
    public IEnumerable<SiblingKey> Siblings => replaced.SelectMany(found => found.Siblings).Distinct()
        .Where(sibling => !env.Names(sibling.Key) && !sibling.Value.Equals(sibling.GetValue(address), StringComparison.OrdinalIgnoreCase));

    /// <summary>The servers in the settings that <c>--env</c> has kept or set, whether or not they look like Redis.</summary>
    public IEnumerable<DnsEndPoint> ExemptServers
    {
        get
        {
            var values = effective.Where(setting => env.Exempts(setting.Key)).Select(setting => AddressValue.Parse(setting.Value));
            var others = values.OfType<AddressValue>().Where(value => value.Form != AddressForm.BareHost);
            return exempt.Select(found => found.Value).Concat(others).SelectMany(value => value.Servers).Distinct();
        }
    }

    /// <summary>Whether <c>--env NAME</c> keeps the variable. A host and its port stay together.</summary>
    public bool Keeps(string name) =>
        env.Keeps(name) || exempt.Exists(found => found.HasVariable(name) && found.Templates.Any(template => env.Keeps(template.Key)));

    /// <exception cref="AppTestException">It names every doubtful setting, with both remedies.</exception>
    public void RefuseDoubts()
    {
        var doubts = replaced.Where(found => !IsDecided(found)).SelectMany(DescribeDoubt).ToList();
        if (doubts is not [])
        {
            throw new AppTestException(string.Join('\n', ["It needs your decision before it starts the application.", .. doubts]));
        }
    }

    private static bool IsUsual(FoundAddress found) => UsualVariables.Has(found.Variable);

    private bool IsExempt(FoundAddress found) => found.Templates.Any(template => env.Exempts(template.Key));

    /// <summary>The rules in <see cref="Overrides"/> decide on what the command or its profile sets.</summary>
    private bool IsDecided(FoundAddress found) => IsUsual(found) || env.Names(found.Variable)
        || settings.Any(setting => found.Templates.Any(template => setting.Sets(template.Key)));

    /// <summary>The user may have put the test at a fixed address with <c>--port</c>.</summary>
    private bool LeadsToTest(FoundAddress found) =>
        found.Value.Servers is [_] && address.AllPorts.Any(port => found.LeadsTo(new(address.Host, port)));

    private string[] DescribeDoubt(FoundAddress found)
    {
        if (FindDoubt(found) is not { } doubt)
        {
            return [];
        }
        var replace = string.Join(' ', found.Templates.Select(template => $"--env '{template.Key}={template.Value}'"));
        return
        [
            $"{found.Variable} from {own.Find(found.Variable)?.Source} {doubt}.",
            $"  To give it the test's address, add {replace}. To leave it as it is, add --env {found.Variable}.",
        ];
    }

    private string? FindDoubt(FoundAddress found)
    {
        if (!found.IsSure)
        {
            return "may be an address of Redis";
        }
        if (found.Value.Form == AddressForm.OtherUrl)
        {
            return "is a kind of Redis URL that the test has no address for";
        }
        if (found.IsHostAndPort && address.Options.UsesSentinel)
        {
            return "has only a host and a port, which would be a Sentinel's";
        }
        var main = FindMain();
        if (!main.Exists(other => other.Value.Database == found.Value.Database))
        {
            return $"uses database {found.Value.Database}, and {main[0].Variable} uses database {main[0].Value.Database}. "
                + "The test's address would merge the two";
        }
        if (address.Options.Redis is not null && !IsTestedServer(found) && !main.Exists(other => IsSameServer(found, other)))
        {
            return $"leads to another server than {main[0].Variable}. The test's address would send its commands to the server of --redis";
        }
        return null;
    }

    /// <summary>Returns the addresses that the test's Redis stands for: the usual variables, or else the likeliest one.</summary>
    private List<FoundAddress> FindMain()
    {
        var sure = replaced.FindAll(found => found.IsSure && found.Value.Form != AddressForm.OtherUrl);
        if (sure.FindAll(IsUsual) is [_, ..] usual)
        {
            return usual;
        }
        return [sure.OrderByDescending(IsTestedServer).ThenBy(found => found.Value.Database).First()];
    }

    private bool IsTestedServer(FoundAddress found) => address.Options.Redis is { } url && found.LeadsTo(new(url.Host, url.Port));

    private static bool IsSameServer(FoundAddress found, FoundAddress other) => found == other || other.Value.Servers.Any(found.LeadsTo);
}
