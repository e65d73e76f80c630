using System.Text.Encodings.Web;
using System.Text.Unicode;
using RazorSlices;

namespace DemoApp.Tester.Output;

/// <summary>The model of the HTML report, which is one file with its styles in it.</summary>
public sealed class TestReportModel
{
    private static readonly string[] StyleSheets = ["tokens.css", "base.css", "test-report.css"];

    private TestReportModel(TestReport report, string styles) => (Report, Styles) = (report, styles);

    internal TestReport Report { get; }

    internal string Styles { get; }

    /// <param name="webRoot">The folder wwwroot.</param>
    internal static async Task<string> RenderAsync(TestReport report, string webRoot)
    {
        var styles = string.Concat(StyleSheets.Select(file => File.ReadAllText(Path.Combine(webRoot, "css", file))));
        return await TestReportPage.Create(new(report, styles)).RenderAsync(HtmlEncoder.Create(UnicodeRanges.All));
    }
}
