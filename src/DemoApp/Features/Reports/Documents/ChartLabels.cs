using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// The names of a chart's moments, side by side where they crowd. A chart is as wide as its page, so where there is room for them is worked
/// out for a desk, for paper and for a phone; the style sheet shows one.
/// </summary>
internal static class ChartLabels
{
    private const double LetterWidth = 6.6;
    private const double Gap = 6;
    private const int Lead = 8;
    private static readonly (string Name, double Width)[] Pages = [("desk", 1200), ("paper", 680), ("phone", 300)];

    /// <param name="marks">A word, and its place from 0 to 1; in order.</param>
    /// <param name="top">Of the chart, beneath them.</param>
    public static void Write(StringBuilder text, ImmutableArray<(string Word, double Place)> marks, int top)
    {
        foreach (var (name, width) in Pages)
        {
            text.Html($"<g class=\"marks {name}\">");
            var starts = Place([.. marks.Select(mark => mark.Place * width)], [.. marks.Select(mark => mark.Word.Length * LetterWidth)], width);
            foreach (var ((word, place), start) in marks.Zip(starts))
            {
                // One that had to step aside keeps a line to its moment.
                var lead = Math.Max(start, Math.Min(place * width, start + (word.Length * LetterWidth)));
                text.Append(CultureInfo.InvariantCulture,
                    $"<line class=\"lead\" x1=\"{100 * place:0.##}%\" y1=\"{top}\" x2=\"{100 * lead / width:0.##}%\" y2=\"{top - Lead}\"/>");
                text.Append(CultureInfo.InvariantCulture, $"<text x=\"{100 * start / width:0.##}%\" y=\"{top - Lead - 3}\">{word}</text>");
            }
            text.Append("</g>");
        }
    }

    /// <summary>Each at its place, or as near as there is room; none over another and none beyond the end.</summary>
    internal static double[] Place(double[] places, double[] widths, double end)
    {
        var starts = new double[places.Length];
        for (var i = 0; i < places.Length; i++)
        {
            starts[i] = i == 0 ? places[i] : Math.Max(places[i], starts[i - 1] + widths[i - 1] + Gap);
        }
        for (var i = places.Length - 1; i >= 0; i--)
        {
            starts[i] = Math.Min(starts[i], (i == places.Length - 1 ? end : starts[i + 1] - Gap) - widths[i]);
        }
        return starts;
    }
}
