using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace DemoApp.Tests.Platform.Html;

/// <summary>Returns the text that a page shows without scripts. Each block has a line, and links and controls have brackets.</summary>
internal sealed class PageOutline
{
    private const string Unseen = "script, [hidden], svg[aria-hidden]:not(:has(text))";
    private const string Containers = "header, nav, main, aside, section, footer, form, details, figure, table";
    private const string Blocks = "div, p, ul, ol, li, dl, dt, dd, h1, h2, h3, summary, figcaption, caption, tr";

    private readonly StringBuilder text = new(), line = new();
    private int depth;

    public static string FromHtml(string html)
    {
        using var document = new HtmlParser().ParseDocument(html);
        var outline = new PageOutline();
        outline.WriteLine($"title: {document.Title}");
        outline.WriteChildren(document.Body!);
        outline.EndLine();
        return outline.text.ToString();
    }

    private void WriteChildren(INode parent)
    {
        foreach (var node in parent.ChildNodes)
        {
            if (node is IText words)
            {
                line.Append(words.Data);
            }
            else if (node is IElement element && !element.Matches(Unseen))
            {
                Write(element);
            }
        }
    }

    private void Write(IElement element)
    {
        if (element.LocalName == "svg")
        {
            WriteDrawing(element);
        }
        else if (element.Matches(Containers))
        {
            WriteLine($"{element.LocalName} {element.GetAttribute("aria-label") ?? element.GetAttribute("action")}".TrimEnd() + ":");
            depth++;
            WriteChildren(element);
            EndLine();
            depth--;
        }
        else if (element.Matches(Blocks))
        {
            WriteBlock(element);
        }
        else
        {
            WriteInline(element);
        }
    }

    /// <summary>A term and its first definition share a line.</summary>
    private void WriteBlock(IElement element)
    {
        if (!element.Matches("dt + dd"))
        {
            EndLine();
        }
        WriteInline(element);
        if (element.LocalName != "dt")
        {
            EndLine();
        }
    }

    private void WriteInline(IElement element)
    {
        var field = $"{element.GetAttribute("name")}={element.GetAttribute("value")}";
        var (before, after) = element.LocalName switch
        {
            "h1" => ("# ", ""),
            "h2" => ("## ", ""),
            "h3" => ("### ", ""),
            "dt" => ("", ": "),
            "th" or "td" when element.PreviousElementSibling is not null => (" | ", ""),
            "a" when element.GetAttribute("href") is { } address => ("[", $"]({address})"),
            "button" when element.HasAttribute("name") => ("[button: ", $", {field}]"),
            "button" => ("[button: ", "]"),
            "input" => ($"[{element.GetAttribute("type")}: {field}", "]"),
            _ => ("", ""),
        };
        line.Append(before);
        WriteChildren(element);
        line.Append(after);
    }

    /// <summary>A chart has its labels once for each width of the window.</summary>
    private void WriteDrawing(IElement svg)
    {
        WriteLine($"drawing: {svg.GetAttribute("aria-label")}");
        depth++;
        foreach (var label in svg.QuerySelectorAll("text").Select(label => label.TextContent).Distinct())
        {
            WriteLine(label);
        }
        depth--;
    }

    private void WriteLine(string words)
    {
        EndLine();
        line.Append(words);
        EndLine();
    }

    private void EndLine()
    {
        var words = string.Join(' ', line.ToString().Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
        line.Clear();
        if (words.Length > 0)
        {
            var tight = words.Replace("[ ", "[", StringComparison.Ordinal).Replace(" ]", "]", StringComparison.Ordinal);
            text.Append(' ', 2 * depth).Append(tight.Replace(" ,", ",", StringComparison.Ordinal)).Append('\n');
        }
    }
}
