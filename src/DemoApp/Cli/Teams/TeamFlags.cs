using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Cli.Teams;

/// <summary>The flags with which <c>demoapp manifests</c> writes a lab for each team.</summary>
internal sealed partial class TeamFlags
{
    private const int MaxTeams = 200;
    private const string DnsLabel = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
    private const string DnsName = $@"{DnsLabel}(\.{DnsLabel})*";

    private readonly Flag teams = new("--teams", "N", "how many; each gets a namespace demoapp-team-N") { Example = "10" };
    private readonly Flag image =
        new("--image", "IMAGE", "DemoApp's image, where the cluster can pull it") { Example = "registry.example/demoapp:v1" };
    private readonly Flag gateway = new("--gateway", "NAMESPACE/NAME", "a Gateway with HTTPS; without it, teams port-forward");
    private readonly Flag domain = new("--domain", "DOMAIN", "each team gets https://team-N.DOMAIN") { Example = "workshop.example" };
    private readonly Flag component =
        new("--component", "NAME", "adds a component such as gke to each lab; repeatable") { Example = "gke" };

    public Option[] Options => [teams, image, gateway, domain, component];

    /// <returns>Null without <c>--teams</c>, and after an error.</returns>
    public WorkshopPlan? Read(ParseResult result, List<string> errors)
    {
        Require(teams, neededBy: [image, gateway, domain, component]);
        Require(image, neededBy: [teams]);
        Require(domain, neededBy: [gateway]);
        Require(gateway, neededBy: [domain]);
        var count = ReadValue(teams, text => ParseCount(text) is >= 1 and <= MaxTeams, $"a number from 1 to {MaxTeams}");
        var imageName = ReadValue(image, ImagePattern().IsMatch, $"an image such as {image.Example}");
        var gatewayName = ReadValue(gateway, GatewayPattern().IsMatch, "the Gateway's NAMESPACE/NAME, from kubectl get gateway -A");
        var domainName = ReadValue(domain, DomainPattern().IsMatch, $"a domain in lower case, such as {domain.Example}");
        var components = result.GetValue(component) ?? [];
        errors.AddRange(TeamComponents.FindErrors(components, hasGateway: gatewayName is not null));
        if (errors.Count > 0 || count is null)
        {
            return null;
        }

        var route = gatewayName?.Split('/') is [var space, var name] ? new TeamGateway(space, name, domainName!) : null;
        return new(ParseCount(count), imageName!, route, TeamComponents.Choose(components, hasGateway: route is not null));

        void Require(Flag needed, Flag[] neededBy)
        {
            if (result.GetResult(needed) is null && Array.Find(neededBy, flag => result.GetResult(flag) is not null) is { } given)
            {
                errors.Add($"{given.Name} needs {needed.Name}. Add {needed.Name} {needed.Example}.");
            }
        }

        string? ReadValue(Flag flag, Func<string, bool> isValid, string expected)
        {
            var values = result.GetValue(flag) ?? [];
            if (values.Length > 1)
            {
                errors.Add($"{flag.Name} takes one value. Give it once.");
            }
            else if (values is [var text] && !isValid(text))
            {
                errors.Add($"{flag.Name} is '{text}'. Use {expected}.");
            }
            return values.FirstOrDefault();
        }
    }

    private static int ParseCount(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var count) ? count : 0;

    [GeneratedRegex(@"\A(?!.*//)[A-Za-z0-9][A-Za-z0-9._/:@-]*\z")]
    private static partial Regex ImagePattern();

    [GeneratedRegex($@"\A{DnsLabel}/{DnsName}\z")]
    private static partial Regex GatewayPattern();

    [GeneratedRegex($@"\A{DnsName}\z")]
    private static partial Regex DomainPattern();
}
