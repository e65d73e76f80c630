namespace DemoApp.Tester.Addresses;

/// <summary>The rules for an address that the test replaces only after the user has decided so.</summary>
/// <param name="replaced">The addresses that would get the test's.</param>
internal sealed class Doubts(IReadOnlyList<FoundAddress> replaced, TestAddress address, EnvOptions env)
{
    /// <returns>What speaks against replacing it, followed by a line for each remedy; nothing if there is no doubt.</returns>
    public string[] Describe(FoundAddress found)
    {
        var doubt = found.IsUsual ? FindOtherDatabase(found) : FindInValue(found) ?? FindInCompany(found) ?? FindOtherDatabase(found);
        if (doubt is not [var reason, .. var remedies])
        {
            return [];
        }
        var replace = found.Certainty == Certainty.HasNoPort ? "If it may have HOST:PORT" : "To give it the test's address";
        var usual = $"{replace}, add {ToOptions(found.Templates)}. To leave it as it is, add --env {found.Variable}.";
        return [$"{found.Variable} from {found.Source} {reason}.", .. remedies.Append(usual).Select(remedy => $"  {remedy}")];
    }

    private static string ToOptions(IEnumerable<KeyValuePair<string, string>> templates) =>
        string.Join(' ', templates.Select(template => $"--env '{template.Key}={template.Value}'"));

    private static bool IsSameServer(FoundAddress found, FoundAddress other) => found == other || other.Value.Servers.Any(found.LeadsTo);

    /// <returns>The reason, and then the remedies that only this doubt has. So do the other rules.</returns>
    private string[]? FindInValue(FoundAddress found) => found switch
    {
        { Certainty: Certainty.MayBeOtherServer } => ["may be an address of Redis"],
        { Certainty: Certainty.HasNoPort } =>
        [
            "is a host without a port, and the test's Redis has a port of its own",
            $"If your service reads the port from a variable, add --env '{found.Variable}={{host}}' "
                + $"--env '{new SettingName(found.Variable).Prefix}PORT={{port}}', with the name of that variable.",
        ],
        { Value.Form: AddressForm.Unknown } => ["is named like an address of Redis, but has a form that the test cannot read"],
        { Value.Form: AddressForm.OtherUrl } => ["is a kind of Redis URL that the test has no address for"],
        { IsHostAndPort: true } when address.Options.UsesSentinel => ["has only a host and a port, which would be a Sentinel's"],
        _ => null,
    };

    private string[]? FindInCompany(FoundAddress found)
    {
        var main = FindMain();
        if (!main.Exists(other => other.Value.Database == found.Value.Database))
        {
            return
            [
                $"uses database {found.Value.Database}, and {main[0].Variable} uses database {main[0].Value.Database}. "
                + "The test's address would merge the two",
            ];
        }
        if (address.Options.Redis is not null && !IsTestedServer(found) && !main.Exists(other => IsSameServer(found, other)))
        {
            return
            [
                $"leads to another server than {main[0].Variable}. The test's address would send its commands to the server of --redis",
            ];
        }
        return FindRepeatedEndpoint(found);
    }

    /// <summary>A variable can replace an item of a list, but cannot remove it.</summary>
    private string[]? FindRepeatedEndpoint(FoundAddress found)
    {
        var items = replaced.Where(item => item.List?.Equals(found.List, StringComparison.OrdinalIgnoreCase) == true).ToList();
        if (items is not [var first, ..] || first == found)
        {
            return null;
        }
        var reason = $"would get the same address as {first.Variable}, and StackExchange.Redis refuses an endpoint twice";
        if (items.Count > 2 || found.PortKey is not null || !TestListener.IncludesLocalhost(address.Options.Listen))
        {
            return [reason, "Test with settings that have one item in this list."];
        }
        var otherName = first.Value.HasHostName ? address.Host : TestListener.Localhost;
        return [reason, $"To give it another name of the test's Redis, add --env '{found.Variable}={otherName}:{{port}}'."];
    }

    /// <summary>A number in the URL of <c>--redis</c> is the user's decision, and so is an <c>--env</c> for the database's key.</summary>
    private string[]? FindOtherDatabase(FoundAddress found)
    {
        var database = found.Value.Database;
        var isDecided = found.Siblings.Any(sibling => sibling.Kind == SiblingKind.Database && env.Names(sibling.Key));
        if (address.Options.Redis is not { Database: 0 } || database == 0 || isDecided)
        {
            return null;
        }
        return
        [
            $"uses database {database}. The test's address would send its commands to database 0 of the server of --redis",
            $"To stay in database {database}, end the URL of --redis in /{database}.",
        ];
    }

    /// <summary>Returns the addresses that the test's Redis stands for: the usual variables, or else the likeliest one.</summary>
    private List<FoundAddress> FindMain()
    {
        var sure = replaced.Where(found => found.Certainty == Certainty.Sure)
            .Where(found => found.Value.Form is not (AddressForm.OtherUrl or AddressForm.Unknown)).ToList();
        if (sure.FindAll(found => found.IsUsual) is [_, ..] usual)
        {
            return usual;
        }
        return [sure.OrderByDescending(IsTestedServer).ThenBy(found => found.Value.Database).First()];
    }

    private bool IsTestedServer(FoundAddress found) => address.Options.Redis is { } url && found.LeadsTo(new(url.Host, url.Port));
}
