using System.Diagnostics;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Addresses;

/// <summary>The variables that lead one command to the test's Redis. They replace the user's address, and keep its options.</summary>
internal sealed class CommandEnvironment
{
    private const string Sentinels = "REDIS_SENTINELS";

    private readonly TestAddress address;
    private readonly IDictionary<string, string?> inherited;
    private readonly Launch launch;
    private readonly List<Setting> settings;
    private readonly OwnSettings own;

    /// <summary>The values have placeholders, except for those of a plain <c>--env</c>.</summary>
    private readonly List<KeyValuePair<string, string>> templates;

    /// <exception cref="AppTestException">The command would replace the address, or one of its files cannot be read.</exception>
    public CommandEnvironment(ProcessStartInfo start, TestAddress address)
    {
        (this.address, inherited, launch) = (address, start.Environment, new(start));
        var given = Options.Variables.Where(variable => variable.Value is not null)
            .Select(variable => KeyValuePair.Create(variable.Key, variable.Value!)).ToList();
        templates = [.. GetDefaults(), .. given];
        var plain = given.Where(variable => !TestAddress.HasPlaceholder(variable.Value));
        settings = [.. plain.Select(variable => new Setting(variable.Key, variable.Value, SettingSource.EnvOption)), .. launch.Settings];
        foreach (var name in AddressNames.Append(Sentinels))
        {
            foreach (var setting in settings.Where(setting => setting.Sets(name)))
            {
                Overrides.Check(setting, name, Options, launch.Profile);
            }
        }
        own = new(launch, settings, inherited);
    }

    private AppTestOptions Options => address.Options;

    private IEnumerable<string> AddressNames =>
        templates.Where(template => TestAddress.HasPlaceholder(template.Value)).Select(template => template.Key);

    /// <summary>Without <c>--sentinel</c>, the user's own Sentinels would lead a client to the user's own master.</summary>
    private IEnumerable<string> Removed =>
        inherited.Keys.Where(name => !Options.UsesSentinel && ConfigurationKey.AreSame(name, Sentinels) && !IsSet(name));

    /// <summary>Returns the variables to set, and null for those to remove.</summary>
    public Dictionary<string, string?> GetValues()
    {
        var values = Removed.ToDictionary(name => name, string? (_) => null);
        foreach (var (name, template) in templates)
        {
            var value = address.Fill(template, FindOptionsToKeep(name, template));
            var replaced = inherited.Keys.Concat(values.Keys).Append(name).Where(other => Replaces(new(name, template), other)).ToList();
            replaced.ForEach(spelling => values[spelling] = value);
        }
        return values;
    }

    /// <summary>Returns a line for each variable, and an indented one for what became of the user's options. None has a secret.</summary>
    public IEnumerable<string> Describe()
    {
        var winners = templates.Where((template, index) => !templates.Skip(index + 1).Any(later => Replaces(later, template.Key)));
        var lines = winners.SelectMany(template => Describe(template.Key, template.Value));
        var removed = Removed.Select(name => $"{name} is removed, because the test runs without --sentinel");
        return lines.Concat(removed).Select(OutputTail.ToPlainText);
    }

    /// <summary>Returns the <c>--env</c> for each setting that looks like an address of Redis, and that the test leaves as it is.</summary>
    public IEnumerable<string> SuggestOptions() =>
        own.FindAddresses().Where(found => !IsSet(found.Name) && !ConfigurationKey.AreSame(found.Name, Sentinels))
            .Select(found => $"--env '{found.Name}={found.Placeholder}'");

    /// <summary>An address replaces every spelling of its key, and any other value only the variable of its own name.</summary>
    private static bool Replaces(KeyValuePair<string, string> template, string name) =>
        TestAddress.HasPlaceholder(template.Value) ? ConfigurationKey.AreSame(template.Key, name) : template.Key == name;

    private bool IsSet(string name) => templates.Exists(template => ConfigurationKey.AreSame(template.Key, name));

    private IEnumerable<KeyValuePair<string, string>> GetDefaults()
    {
        yield return new("REDIS_URL", TestAddress.UrlPlaceholder);
        yield return new("REDIS_HOST", "{host}");
        yield return new("REDIS_PORT", "{port}");
        yield return new("REDIS_URLS", TestAddress.UrlsPlaceholder);
        yield return new("ConnectionStrings__redis", TestAddress.AddressPlaceholder);
        if (Options.UsesSentinel)
        {
            yield return new(Sentinels, TestAddress.EndpointsPlaceholder);
        }
    }

    private List<ClientOption> FindOwnOptions(string name, string template)
    {
        var value = own.Find(name)?.Value ?? "";
        return ClientOption.Parse(template == TestAddress.UrlsPlaceholder ? value.Split(',')[0] : value);
    }

    /// <summary>A value with more than a placeholder has all the options that the user wants.</summary>
    private List<ClientOption> FindOptionsToKeep(string name, string template) =>
        TestAddress.IsPlaceholder(template) ? FindOwnOptions(name, template) : [];

    private IEnumerable<string> Describe(string name, string template)
    {
        if (!TestAddress.HasPlaceholder(template))
        {
            yield return $"{name} is set by --env";
            yield break;
        }
        var toKeep = FindOptionsToKeep(name, template);
        yield return $"{name}={Passwords.HideByForm(address.WithoutPassword().Fill(ClientOption.HideUnlisted(template), toKeep))}";
        if (DescribeOptions(name, template) is [_, ..] clauses)
        {
            yield return $"  From {own.Find(name)?.Source}, the test {string.Join(", and ", clauses)}.";
        }
        if (settings.LastOrDefault(setting => setting.Sets(name)) is { } winner)
        {
            yield return $"  {Overrides.DescribeSource(winner, launch.Profile)} sets its own value, which wins.";
        }
    }

    private List<string> DescribeOptions(string name, string template)
    {
        var written = ClientOption.Parse(address.Fill(template, []));
        var final = address.Fill(template, FindOptionsToKeep(name, template));
        var isKept = FindOwnOptions(name, template).Where(option => !written.Exists(option.HasSameName))
            .ToLookup(ClientOption.Parse(final).Contains, option => option.ShownName);
        return [.. List("keeps", isKept[true]), .. List("drops", isKept[false])];

        static string[] List(string verb, IEnumerable<string> names) =>
            names.Any() ? [$"{verb} {string.Join(", ", names.Distinct())}"] : [];
    }
}
