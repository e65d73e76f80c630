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

    private readonly Option<string[]> teams = Create("--teams", "10");
    private readonly Option<string[]> image = Create("--image", "registry.example/demoapp:v1");
    private readonly Option<string[]> gateway = Create("--gateway", "NAMESPACE/NAME");
    private readonly Option<string[]> domain = Create("--domain", "workshop.example");
    private readonly Option<string[]> component = Create("--component", "gke");

    public Option<string[]>[] Options => [teams, image, gateway, domain, component];

    /// <returns>Null without <c>--teams</c>, and after an error.</returns>
    public WorkshopPlan? Read(ParseResult result, List<string> errors)
    {
        Require(teams, neededBy: [image, gateway, domain, component]);
        Require(image, neededBy: [teams]);
        Require(domain, neededBy: [gateway]);
        Require(gateway, neededBy: [domain]);
        var count = ReadValue(teams, text => ParseCount(text) is >= 1 and <= MaxTeams, $"a number from 1 to {MaxTeams}");
        var imageName = ReadValue(image, ImagePattern().IsMatch, $"an image such as {image.HelpName}");
        var gatewayName = ReadValue(gateway, GatewayPattern().IsMatch, "the Gateway's NAMESPACE/NAME, from kubectl get gateway -A");
        var domainName = ReadValue(domain, DomainPattern().IsMatch, $"a domain in lower case, such as {domain.HelpName}");
        var components = result.GetValue(component) ?? [];
        errors.AddRange(TeamComponents.FindErrors(components, hasGateway: gatewayName is not null));
        if (errors.Count > 0 || count is null)
        {
            return null;
        }

        var route = gatewayName?.Split('/') is [var space, var name] ? new TeamGateway(space, name, domainName!) : null;
        return new(ParseCount(count), imageName!, route, TeamComponents.Choose(components, hasGateway: route is not null));

        void Require(Option<string[]> needed, Option<string[]>[] neededBy)
        {
            if (result.GetResult(needed) is null && Array.Find(neededBy, flag => result.GetResult(flag) is not null) is { } given)
            {
                errors.Add($"{given.Name} needs {needed.Name}. Add {needed.Name} {needed.HelpName}.");
            }
        }

        string? ReadValue(Option<string[]> flag, Func<string, bool> isValid, string expected)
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

    private static Option<string[]> Create(string name, string example) => new(name) { HelpName = example, Recursive = true };

    private static int ParseCount(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var count) ? count : 0;

    [GeneratedRegex(@"\A(?!.*//)[A-Za-z0-9][A-Za-z0-9._/:@-]*\z")]
    private static partial Regex ImagePattern();

    [GeneratedRegex($@"\A{DnsLabel}/{DnsName}\z")]
    private static partial Regex GatewayPattern();

    [GeneratedRegex($@"\A{DnsName}\z")]
    private static partial Regex DomainPattern();
}
