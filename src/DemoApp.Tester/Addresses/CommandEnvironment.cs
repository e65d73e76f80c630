using System.Diagnostics;
using System.Net;
using DemoApp.Common;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Addresses;

/// <summary>The variables that lead one command to the test's Redis. They replace the user's addresses, and keep their options.</summary>
internal sealed class CommandEnvironment
{
    private readonly TestAddress address;
    private readonly IDictionary<string, string?> inherited;
    private readonly EnvOptions env;
    private readonly OwnSettings own;
    private readonly Replacements replacements;
    private readonly Overrides overrides;

    /// <summary>The values have placeholders, except for those of a plain <c>--env</c>.</summary>
    private readonly List<KeyValuePair<string, string>> templates;

    /// <exception cref="AppTestException">The command may use another Redis, or one of its files cannot be read.</exception>
    public CommandEnvironment(ProcessStartInfo start, TestAddress address)
    {
        (this.address, inherited, env) = (address, start.Environment, new(address.Options.Variables));
        var launch = new Launch(start);
        List<Setting> settings = [.. env.Settings, .. launch.Settings.Select(setting => setting.Expand(FindVariable))];
        own = new(launch, settings, inherited);
        replacements = new(own, settings, inherited.Keys, address);
        overrides = new(launch, settings, address);
        var usual = UsualVariables.GetTemplates(Options).Where(template => !replacements.Keeps(template.Key));
        templates = [.. usual, .. replacements.Templates, .. env.Templates];

        replacements.RefuseDoubts();
        foreach (var (name, template) in templates.Where(template => TestAddress.HasPlaceholder(template.Value)))
        {
            overrides.Check(name, template);
            if (own.Find(name) is not null)
            {
                overrides.CheckName(name, template);
            }
        }
        if (!env.Keeps(UsualVariables.Sentinels))
        {
            overrides.Check(UsualVariables.Sentinels, TestAddress.EndpointsPlaceholder);
        }
    }

    /// <summary>The servers besides the test's that the user lets the command connect to.</summary>
    public IEnumerable<DnsEndPoint> AllowedServers => Options.Allowed.Concat(replacements.ExemptServers);

    /// <summary>The servers in the settings that get the test's address.</summary>
    public IEnumerable<DnsEndPoint> ReplacedServers => replacements.ReplacedServers;

    /// <summary>Whether the test has neither found an address of the user's, nor been given options with <c>--env</c>.</summary>
    public bool MayReplaceUnseenOptions => !replacements.HasFoundAddress
        && !env.Templates.Any(template => TestAddress.HasPlaceholder(template.Value) && !TestAddress.IsPlaceholder(template.Value));

    private AppTestOptions Options => address.Options;

    /// <summary>Without <c>--sentinel</c>, the user's own Sentinels would lead a client to the user's own master.</summary>
    private IEnumerable<string> OwnSentinels => Spellings.Concat(own.IsInFile(UsualVariables.Sentinels) ? [UsualVariables.Sentinels] : [])
        .Where(name => !Options.UsesSentinel && ConfigurationKey.AreSame(name, UsualVariables.Sentinels) && !env.Names(name)).Distinct();

    /// <summary>Only an empty variable wins over a file.</summary>
    private string? SentinelsValue => own.IsInFile(UsualVariables.Sentinels) ? "" : null;

    /// <summary>The names that the application may read. Node.js tells apart the spellings that .NET takes for one key.</summary>
    private IEnumerable<string> Spellings => inherited.Keys.Concat(own.DotEnvNames);

    /// <summary>Returns the variables to set, and null for those to remove.</summary>
    public Dictionary<string, string?> GetValues()
    {
        var values = OwnSentinels.ToDictionary(name => name, _ => SentinelsValue);
        foreach (var sibling in replacements.Siblings)
        {
            Set(ConfigurationKey.ToVariable(sibling.Key), sibling.GetValue(address), other => ConfigurationKey.AreSame(sibling.Key, other));
        }
        foreach (var (name, template) in templates)
        {
            var value = GetAddress(name, template).Fill(template, FindOptionsToKeep(name, template));
            Set(name, value, other => Replaces(new(name, template), other));
        }
        return values;

        void Set(string name, string value, Func<string, bool> isSpelling) =>
            Spellings.Concat(values.Keys).Append(name).Where(isSpelling).ToList().ForEach(spelling => values[spelling] = value);
    }

    /// <summary>Returns a line for each variable, and indented ones for what became of the user's value. None has a secret.</summary>
    public IEnumerable<string> Describe()
    {
        var winners = templates.Where((template, index) => !templates.Skip(index + 1).Any(later => Replaces(later, template.Key)));
        var sentinelsFate = SentinelsValue is null ? "removed" : "empty";
        string[] lines =
        [
            .. winners.SelectMany(template => Describe(template.Key, template.Value)),
            .. replacements.Siblings.Select(Describe),
            .. OwnSentinels.Select(name => $"{name} is {sentinelsFate}, because the test runs without --sentinel"),
            .. env.KeptNames.Select(name => $"{name} is left as it is by --env"),
            .. Options.Allowed.Select(server => $"Connections to port {server.Port} of {server.Host} are allowed by --allow"),
        ];
        return lines.Select(OutputTail.ToPlainText);
    }

    /// <summary>An address replaces every spelling of its key, and any other value only the variable of its own name.</summary>
    private static bool Replaces(KeyValuePair<string, string> template, string name) =>
        TestAddress.HasPlaceholder(template.Value) ? ConfigurationKey.AreSame(template.Key, name) : template.Key == name;

    /// <summary>Returns what a launch profile finds in a variable, without the options that the test keeps.</summary>
    private string? FindVariable(string name)
    {
        var given = UsualVariables.GetTemplates(Options).Where(template => !env.Keeps(template.Key)).Concat(env.Templates);
        if (given.LastOrDefault(template => template.Key == name).Value is { } value)
        {
            return address.Fill(value, []);
        }
        return inherited.TryGetValue(name, out var inheritedValue) ? inheritedValue : null;
    }

    private TestAddress GetAddress(string name, string template) => address.StandInFor(own.Find(name)?.Text, template);

    private List<ClientOption> FindOwnOptions(string name, string template)
    {
        var value = own.Find(name)?.Text ?? "";
        return ClientOption.ParseEffective(template == TestAddress.UrlsPlaceholder ? value.Split(',')[0] : value);
    }

    /// <summary>A value with more than a placeholder has all the options that the user wants.</summary>
    private List<ClientOption> FindOptionsToKeep(string name, string template) =>
        TestAddress.IsPlaceholder(template) ? FindOwnOptions(name, template) : [];

    private string Describe(SiblingKey sibling)
    {
        var name = ConfigurationKey.ToVariable(sibling.Key);
        return sibling.GetValue(address.WithoutPassword()) is [_, ..] value
            ? $"{name}={value}"
            : $"{name} is empty, because your value is for your own Redis";
    }

    private IEnumerable<string> Describe(string name, string template)
    {
        if (!TestAddress.HasPlaceholder(template))
        {
            yield return $"{name} is set by --env";
            yield break;
        }
        var toKeep = FindOptionsToKeep(name, template);
        var shown = GetAddress(name, template).WithoutPassword().Fill(ClientOption.HideUnlisted(template), toKeep);
        yield return $"{name}={Passwords.HideByForm(shown)}";
        // They stay in the URL, because there they also hide the same options in the user's code.
        var ignored = RedisUrl.HasScheme(shown) ? ClientOption.Parse(shown).FindAll(option => option.IsIgnoredByIoredis) : [];
        if (DescribeOptions(name, template, ignored) is [_, ..] clauses)
        {
            yield return $"  From {own.Find(name)?.Source}, the test {string.Join(", and ", clauses)}.";
        }
        else if (own.Find(name) is { Source: var source })
        {
            yield return $"  It replaces the value from {source}.";
        }
        if (ignored is not [])
        {
            yield return $"  In a URL, ioredis ignores {string.Join(", ", ignored)}. Move that to the options in your code.";
        }
        if (overrides.DescribeWinner(name) is { } winner)
        {
            yield return $"  {winner}";
        }
    }

    private List<string> DescribeOptions(string name, string template, List<ClientOption> ignored)
    {
        var written = ClientOption.Parse(address.Fill(template, []));
        var final = address.Fill(template, FindOptionsToKeep(name, template));
        var isKept = FindOwnOptions(name, template).Except(ignored).Where(option => !written.Exists(option.HasSameName))
            .ToLookup(ClientOption.Parse(final).Contains, option => option.ShownName);
        return [.. List("keeps", isKept[true]), .. List("drops", isKept[false])];

        static string[] List(string verb, IEnumerable<string> names) =>
            names.Any() ? [$"{verb} {string.Join(", ", names.Distinct())}"] : [];
    }
}
