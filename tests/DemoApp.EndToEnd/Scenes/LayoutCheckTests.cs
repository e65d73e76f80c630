using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

public sealed class LayoutCheckTests
{
    [Fact]
    public async Task Check_NamesEachKindOfFault_AndNothingElse()
    {
        await using var browsers = await Browsers.StartAsync();
        var page = await browsers.OpenAsync("about:blank", 400, 600);

        await page.SetContentAsync("""
            <p>whole <b>and bold</b></p><p hidden>hidden</p><details><summary>fold</summary>folded</details>
            <div style="height: 5px; overflow: auto"><p style="margin: 0">clipped</p></div>
            <p style="width: 30px; overflow: hidden; text-overflow: ellipsis">shortened</p>
            <p style="position: relative"><b>hidden by a box</b><i style="position: absolute; inset: 0; background: white"></i></p>
            <svg height="20"><text y="15">first</text><text x="10" y="15">second</text></svg>
            <div class="guide-text" style="height: 20px; overflow: auto">
              <p>scrolls</p><button class="guide-button"></button>
              <div style="height: 5px; overflow: auto"><p style="margin: 0">nested</p></div>
            </div>
            <ol aria-label="Outline"><li class="entry-panel" style="line-height: 20px">
              <div id="caption"><p>a<br>b<br>c<br>d</p></div><button class="guide-button">Go</button>
            </li></ol>
            <p class="console"><b class="button">this</b> <b class="button">that</b></p>
            <p style="margin-top: 600px">below</p>
            """);

        Assert.Equal(
            [
                "cut off: clipped", "cut off: shortened", "covered: hidden by a box", "drawn over first: second", "cut off: nested",
                "cut off: below", "cut off: button", "4 lines: abcd", "the page scrolls", "filled buttons: this, that",
            ],
            await page.FindFaultsAsync());
    }
}
