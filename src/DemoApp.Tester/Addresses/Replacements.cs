using System.Net;

namespace DemoApp.Tester.Addresses;

/// <summary>Decides which of the user's addresses get the test's, which stay, and which the user has to decide on.</summary>
internal sealed class Replacements
{
    private readonly TestAddress address;
    private readonly EnvOptions env;
    private readonly IReadOnlyList<Setting> settings;
    private readonly SettingValues effective;

    /// <summary>The addresses that the user has kept or set, and those that get the test's.</summary>
    private readonly List<FoundAddress> exempt, replaced;

    /// <summary>The addresses of each <c>.env</c> file, also those that another source wins over.</summary>
    private readonly List<FoundAddress> alternatives;

    /// <param name="settings">What the command line and the launch profile set on top of <paramref name="own"/>.</param>
    /// <param name="exported">The names of the inherited variables.</param>
    public Replacements(OwnSettings own, IReadOnlyList<Setting> settings, ICollection<string> exported, TestAddress address)
    {
        (this.settings, this.address, env) = (settings, address, new(address.Options.Variables));
        effective = new(own.Values);
        foreach (var setting in settings.Where(setting => !setting.IsComputed))
        {
            effective.Set(setting.Key, setting.Value, "the command");
        }
        var found = new AddressFinder(effective).Find();
        exempt = found.FindAll(IsExempt);
        alternatives = [.. own.Alternatives.SelectMany(values => new AddressFinder(values).Find())];
        // What one program of a script overrides, the next one still reads from the files. A loader leaves an exported variable alone.
        var all = found.Concat(new AddressFinder(own.Values).Find())
            .Concat(alternatives.Where(other => !exported.Contains(other.Variable)));
        replaced = [.. all.Where(GetsTestAddress).DistinctBy(setting => setting.Key, StringComparer.OrdinalIgnoreCase)];
    }

    /// <summary>Whether any of the user's addresses gets the test's.</summary>
    public bool HasFoundAddress => replaced is not [];

    /// <summary>The variables for the addresses that the usual variables and <c>--env</c> do not replace.</summary>
    public IEnumerable<KeyValuePair<string, string>> Templates => replaced.SelectMany(found => found.Templates)
        .Where(template => !UsualVariables.Has(template.Key) && !env.Names(template.Key))
        .DistinctBy(template => template.Key, StringComparer.OrdinalIgnoreCase);

    /// <summary>The keys beside those addresses whose values do not suit the test's Redis. Those beside a kept address stay.</summary>
    public IEnumerable<SiblingKey> Siblings
    {
        get
        {
            var kept = exempt.Where(IsKept).SelectMany(found => found.Siblings).Select(sibling => sibling.Key).ToList();
            // The usual variables are set even if the user has none. Without an address, a database's number merges nothing.
            var usual = new AddressFinder(effective).FindSiblings(UsualVariables.Prefix)
                .Where(sibling => sibling.Kind != SiblingKind.Database);
            return ReplacedAnywhere.SelectMany(found => found.Siblings).Concat(usual)
                .Where(sibling => !env.Names(sibling.Key) && !kept.Contains(sibling.Key))
                .Where(sibling => !sibling.Value.Equals(sibling.GetValue(address), StringComparison.OrdinalIgnoreCase))
                .DistinctBy(sibling => sibling.Key, StringComparer.OrdinalIgnoreCase)
                .OrderBy(sibling => sibling.Key, StringComparer.OrdinalIgnoreCase);
        }
    }

    /// <summary>The servers that the application would use without the test, and still does if its loader overwrites variables.</summary>
    public IEnumerable<DnsEndPoint> ReplacedServers => ReplacedAnywhere.SelectMany(found => found.Value.Servers).Distinct();

    /// <summary>The servers in the settings that <c>--env</c> has kept or set, whether or not they look like Redis.</summary>
    public IEnumerable<DnsEndPoint> ExemptServers
    {
        get
        {
            var values = effective.Where(setting => env.Exempts(setting.Key)).Select(setting => AddressValue.Parse(setting.Value.Text));
            var others = values.OfType<AddressValue>().Where(value => value.Form != AddressForm.BareHost);
            var addresses = exempt.Concat(alternatives.Where(IsKept)).Select(found => found.Value);
            return addresses.Concat(others).SelectMany(value => value.Servers).Distinct();
        }
    }

    private IEnumerable<FoundAddress> ReplacedAnywhere => replaced.Concat(alternatives.Where(GetsTestAddress));

    /// <summary>Whether <c>--env NAME</c> keeps the variable. A host and its port stay together.</summary>
    public bool Keeps(string name) => env.Keeps(name) || exempt.Exists(found => found.HasVariable(name) && IsKept(found));

    /// <exception cref="AppTestException">It names every doubtful setting, with its remedies.</exception>
    public void RefuseDoubts()
    {
        var doubts = replaced.Where(found => !IsDecided(found)).SelectMany(new Doubts(replaced, address, env).Describe).ToList();
        if (doubts is not [])
        {
            throw new AppTestException(string.Join('\n', ["It needs your decision before it starts the application.", .. doubts]));
        }
    }

    private bool IsExempt(FoundAddress found) => found.Templates.Any(template => env.Exempts(template.Key));

    private bool IsKept(FoundAddress found) => found.Templates.Any(template => env.Keeps(template.Key));

    /// <summary>The user may have put the test at a fixed address with <c>--port</c>. The usual variables are set even then.</summary>
    private bool GetsTestAddress(FoundAddress found)
    {
        var leadsToTest = found.Value.Servers is [var server] && address.Listener.IsAt(server.Host, server.Port);
        return !IsExempt(found) && (found.IsUsual || !leadsToTest);
    }

    /// <summary>The rules in <see cref="Overrides"/> decide on what the command or its profile sets.</summary>
    private bool IsDecided(FoundAddress found) =>
        env.Names(found.Variable) || settings.Any(setting => found.Templates.Any(template => setting.Sets(template.Key)));
}
