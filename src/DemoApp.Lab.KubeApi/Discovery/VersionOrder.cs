using System.Globalization;
using System.Text.RegularExpressions;

namespace DemoApp.Lab.KubeApi.Discovery;

/// <summary>Sorts API versions by Kubernetes' priority: v2, v1, v1beta2, v1beta1, v1alpha1, then all others by name.</summary>
internal sealed partial class VersionOrder : IComparer<string>
{
    public static VersionOrder Instance { get; } = new();

    public int Compare(string? x, string? y) => (Rank(x ?? ""), Rank(y ?? "")) switch
    {
        (null, null) => string.CompareOrdinal(x, y),
        (null, _) => 1,
        (_, null) => -1,
        var (a, b) => b.Value.CompareTo(a.Value),
    };

    private static (int Stability, int Major, int Minor)? Rank(string version)
    {
        if (KubeVersion().Match(version) is not { Success: true } match)
        {
            return null;
        }
        var stability = match.Groups[2].Value switch { "" => 2, "beta" => 1, _ => 0 };
        return (stability, Number(match.Groups[1]), match.Groups[3].Success ? Number(match.Groups[3]) : 0);
    }

    private static int Number(Group digits) => int.Parse(digits.Value, CultureInfo.InvariantCulture);

    [GeneratedRegex("^v([1-9][0-9]{0,7})(?:(alpha|beta)([1-9][0-9]{0,7}))?$")]
    private static partial Regex KubeVersion();
}
