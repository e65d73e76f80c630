using System.Text.RegularExpressions;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Validates the names of objects.</summary>
internal static partial class NameRules
{
    private const string ServiceRule =
        "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and "
        + "end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')";

    private const string LabelRule =
        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end "
        + "with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')";

    /// <summary>Most kinds allow a DNS subdomain. Services and namespaces become part of host names, so they need a DNS label.</summary>
    public static IEnumerable<string> Validate(ResourceType type, string name) => (type.Group, type.Kind) switch
    {
        ("", "Service") => Errors(name, 63, ServiceName().IsMatch(name) ? null : ServiceRule),
        ("", "Namespace") => ValidateLabel(name),
        _ => Errors(name, 253, Identity.IsSubdomain(name) ? null : Identity.SubdomainRule),
    };

    public static IEnumerable<string> ValidateLabel(string name) => Errors(
        name, 63, !Identity.IsSubdomain(name) ? LabelRule : name.Contains('.', StringComparison.Ordinal) ? "must not contain dots" : null);

    private static IEnumerable<string> Errors(string name, int maxLength, string? formatError)
    {
        if (name.Length > maxLength)
        {
            yield return $"must be no more than {maxLength} characters";
        }
        if (formatError is not null)
        {
            yield return formatError;
        }
    }

    [GeneratedRegex(@"\A[a-z]([-a-z0-9]*[a-z0-9])?\z")]
    private static partial Regex ServiceName();
}
