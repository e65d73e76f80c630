using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Imitates Chrome's translation, which needs Google's servers. It replaces each text node with a font element.</summary>
internal static class Translator
{
    /// <summary>Translates the page once, into capitals. A text that the page writes afterwards has small letters again.</summary>
    public static Task TranslateAsync(IPage page) => page.EvaluateAsync("""
        () => {
          for (const element of document.body.querySelectorAll(":not(code, script, noscript)")) {
            if (!element.translate) continue;
            if (element.ariaLabel) element.ariaLabel = element.ariaLabel.toUpperCase();
            for (const text of [...element.childNodes].filter((node) => node instanceof Text && node.data.trim())) {
              text.replaceWith(Object.assign(document.createElement("font"), { textContent: text.data.toUpperCase() }));
            }
          }
        }
        """);
}
