using System.Text.RegularExpressions;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>A newcomer meets the same four uses everywhere, and has to learn only the words act, talk, lesson and drill.</summary>
public sealed partial class FourUsesTests
{
    private static readonly string Root = ContentRoot.Find(AppContext.BaseDirectory);

    private static readonly (string Title, string Page)[] Uses =
    [
        ("Try it", "try-it.md"), ("Present it", "speaker-notes.md"), ("Teach with it", "workshop.md"), ("Test your service", "your-app.md"),
    ];

    [Theory]
    [InlineData("README.md", "[{0}](docs/{1})")]
    [InlineData("docs/README.md", "[{0}]({1})")]
    [InlineData("tests/scenes/console/start.yml", "button \"{0}\"")]
    public void Uses_AreNamedInOneOrder(string file, string form)
    {
        var text = File.ReadAllText(Path.Combine(Root, file));

        var places = Uses.Select(use => text.IndexOf(string.Format(null, form, use.Title, use.Page), StringComparison.Ordinal)).ToList();

        Assert.DoesNotContain(-1, places);
        Assert.Equal(places.Order(), places);
    }

    [Fact]
    public void ScreensAndTheFourPages_LeaveTheOtherWordsToTheApi()
    {
        var screens = Directory.GetFiles(Path.Combine(Root, "tests", "scenes"), "*.yml", SearchOption.AllDirectories);
        Assert.NotEmpty(screens);

        var found =
            from file in screens.Concat(Uses.Select(use => Path.Combine(Root, "docs", use.Page)))
            from line in File.ReadLines(file)
            where OtherWord().IsMatch(line)
            select $"{Path.GetFileName(file)}: {line.Trim()}";

        Assert.Empty(found);
    }

    [GeneratedRegex(@"\b(steps?|story|stories|incidents?|scenarios?)\b", RegexOptions.IgnoreCase)]
    private static partial Regex OtherWord();
}
