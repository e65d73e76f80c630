using System.Globalization;

namespace DemoApp.Testing;

/// <summary>Sizes the tests of random cases. Every tier starts with the same seeds, and the full tier goes on for longer.</summary>
internal static class Seeds
{
    /// <summary><c>./test.sh --all</c> sets this variable.</summary>
    private static readonly bool AreMany = Environment.GetEnvironmentVariable("MANY_SEEDS") == "1";

    /// <param name="variable">An environment variable that names another count.</param>
    public static int Count(int few, int many, string? variable = null)
    {
        if (variable is not null && Environment.GetEnvironmentVariable(variable) is { } count)
        {
            return int.Parse(count, CultureInfo.InvariantCulture);
        }
        return AreMany ? many : few;
    }
}
