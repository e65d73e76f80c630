using System.Globalization;

namespace DemoApp.Tester;

/// <summary>Formats the numbers and lists in messages.</summary>
internal static class Wording
{
    public static string Format(TimeSpan duration) => string.Create(CultureInfo.InvariantCulture, $"{duration.TotalSeconds:0.0} s");

    public static string Count(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";

    /// <summary>Joins the first names, and counts the rest.</summary>
    public static string Join(IReadOnlyCollection<string> names, int max) =>
        string.Join(", ", names.Take(max)) + (names.Count > max ? $" and {names.Count - max} more" : "");
}
