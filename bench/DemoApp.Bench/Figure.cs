namespace DemoApp.Bench;

/// <summary>A row of the table in BENCHMARKS.md.</summary>
internal sealed record Figure(string Name, string Value, string Limit, bool IsMet)
{
    /// <summary>Only what users feel has a limit. Every other figure is just reported.</summary>
    public static Figure WithoutLimit(string name, double value, string unit, string note = "") =>
        new(name, Format(value, unit, note), "none", IsMet: true);

    public static Figure AtMost(string name, double value, double limit, string unit = "", string note = "") =>
        new(name, Format(value, unit, note), limit == 0 ? "0" : $"≤ {Format(limit, unit)}", value <= limit);

    /// <summary>Rounds for display. An infinite time stands for a request that got no answer.</summary>
    public static string Format(double value, string unit, string note = "")
    {
        var number = value switch { < 0.1 => $"{value:0.###}", < 100 => $"{value:0.##}", _ => $"{value:N0}" };
        var text = double.IsPositiveInfinity(value) ? "no answer" : $"{number} {unit}".TrimEnd();
        return note.Length == 0 ? text : $"{text} ({note})";
    }

    public override string ToString() => $"  {(IsMet ? "ok" : "NOT MET"),-8}{Name}: {Value}; limit: {Limit}";
}

internal static class Statistics
{
    /// <summary>Returns the nearest-rank percentile, which is always one of the values.</summary>
    public static double Percentile(this IEnumerable<double> values, int percent)
    {
        double[] sorted = [.. values.Order()];
        return sorted[(int)Math.Ceiling(sorted.Length * percent / 100.0) - 1];
    }

    public static double Median(this IEnumerable<double> values) => values.Percentile(50);
}
