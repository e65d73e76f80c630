using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>
/// Puts the bundled fonts in the place of the system's. A drawing chooses the longest label that fits, so the text of an attendee's page
/// would otherwise differ between machines.
/// </summary>
internal static class SceneFonts
{
    private const string DejaVuSans = "/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf";

    /// <summary>The fonts come as bytes, because the Content Security Policy of attendees' pages allows no font's URL.</summary>
    public static string Script => $$"""
        (() => {
          const fonts = { "Scene Sans": "{{Read("inter")}}", "Scene Mono": "{{Read("jetbrains-mono")}}" };
          for (const [family, base64] of Object.entries(fonts)) {
            const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
            document.fonts.add(new FontFace(family, bytes, { weight: "100 900" }));
          }
          const sheet = new CSSStyleSheet();
          sheet.replaceSync(':root { --system-font: "Scene Sans", sans-serif; --system-mono: "Scene Mono", monospace; }');
          document.adoptedStyleSheets = [sheet];
        })();
        """;

    /// <summary>Gives a page the fonts of a Linux desktop that cannot load the bundled ones. They are much wider.</summary>
    public static Task UseDejaVuAsync(IPage page)
    {
        if (!File.Exists(DejaVuSans))
        {
            MissingTool.Skip("DejaVu Sans is not installed (Debian package fonts-dejavu-core)");
        }

        return page.EvaluateAsync("""
            () => {
              document.querySelector('link[href$="fonts.css"]').remove();
              document.adoptedStyleSheets[0].replaceSync(':root { --system-font: "DejaVu Sans"; --system-mono: "DejaVu Sans Mono"; }');
            }
            """);
    }

    private static string Read(string font) =>
        Convert.ToBase64String(File.ReadAllBytes(Path.Combine(Repository.Root, "wwwroot", "lib", $"{font}-latin-wght-normal.woff2")));
}
