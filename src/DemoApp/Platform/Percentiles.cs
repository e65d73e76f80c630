namespace DemoApp.Platform;

/// <summary>Chooses by the nearest rank, so each figure is one that was observed. The list must be sorted, and not empty.</summary>
internal static class Percentiles
{
    /// <summary>Of two middle values, it is the lower.</summary>
    public static T Median<T>(IReadOnlyList<T> sorted) => At(sorted, 0.5);

    /// <param name="share">Above 0, and at most 1.</param>
    public static T At<T>(IReadOnlyList<T> sorted, double share) => sorted[(int)Math.Ceiling(share * sorted.Count) - 1];
}
