using System.Net;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Keeps screenshots in a folder of test-output/layout, and draws them all into one picture beside that folder.</summary>
internal sealed class ContactSheet
{
    private readonly string folder;
    private readonly List<string> figures = [];

    public ContactSheet(string name)
    {
        folder = Repository.Output("layout", name);
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <param name="hasFaults">Gives the screenshot a frame on the sheet.</param>
    public async Task AddAsync(IPage page, string title, bool hasFaults)
    {
        var file = $"{figures.Count + 1:000}-{string.Concat(title.Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '-'))}.png";
        await page.ScreenshotAsync(new() { Path = Path.Combine(folder, file) });
        figures.Add($"""
            <figure><img src="{file}" class="{(hasFaults ? "faulty" : "")}">{figures.Count + 1} {WebUtility.HtmlEncode(title)}</figure>
            """);
    }

    public async Task DrawAsync(Browsers browsers)
    {
        var html = Path.Combine(Directory.CreateDirectory(folder).FullName, "index.html");
        await File.WriteAllTextAsync(html, $$"""
            <!doctype html>
            <style>
              body { display: grid; grid-template-columns: repeat(6, 1fr); gap: 12px; font: 14px sans-serif; }
              figure { margin: 0; }
              img { display: block; width: 100%; outline: 1px solid grey; }
              .faulty { outline: 5px solid magenta; }
            </style>
            {{string.Join('\n', figures)}}
            """);
        var page = await browsers.OpenAsync(new Uri(html).AbsoluteUri, 2800, 800);
        await page.ScreenshotAsync(new() { Path = $"{folder}.png", FullPage = true });
    }
}
