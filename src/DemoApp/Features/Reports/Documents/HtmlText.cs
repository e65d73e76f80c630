using System.Globalization;
using System.Net;
using System.Text;

namespace DemoApp.Features.Reports.Documents;

/// <summary>HTML of which every value is text: <c>text.Html($"&lt;p&gt;{value}&lt;/p&gt;")</c> encodes the value.</summary>
internal static class HtmlText
{
    public static StringBuilder Html(this StringBuilder text, FormattableString markup) => text.AppendFormat(
        CultureInfo.InvariantCulture, markup.Format, [.. markup.GetArguments().Select(Encoded)]);

    private static string? Encoded(object? value) => WebUtility.HtmlEncode(Convert.ToString(value, CultureInfo.InvariantCulture));

    /// <param name="caption">What the table is, for those who hear it.</param>
    public static void Table(this StringBuilder text, string caption, IReadOnlyList<string> head, IEnumerable<IReadOnlyList<string>> rows,
        string classes = "")
    {
        text.Html($"<div class=\"table-scroll\" tabindex=\"0\" role=\"region\" aria-label=\"{caption}\"><table class=\"{classes}\">");
        text.Html($"<caption class=\"visually-hidden\">{caption}</caption><thead><tr>");
        foreach (var name in head)
        {
            text.Html($"<th scope=\"col\">{name}</th>");
        }
        text.Append("</tr></thead><tbody>");
        foreach (var row in rows)
        {
            text.Html($"<tr><th scope=\"row\">{row[0]}</th>");
            foreach (var cell in row.Skip(1))
            {
                text.Html($"<td>{cell}</td>");
            }
            text.Append("</tr>");
        }
        text.Append("</tbody></table></div>");
    }
}
