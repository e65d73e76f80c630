using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>
/// Puts the bundled fonts in the place of the system's. A drawing chooses the longest label that fits, so the text of an attendee's page
/// would otherwise differ between machines.
/// </summary>
internal static class SceneFonts
{
    /// <summary>Gives a page the system's fonts back.</summary>
    public const string Remove = "() => { document.fonts.clear(); document.adoptedStyleSheets = []; }";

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

    private static string Read(string font) =>
        Convert.ToBase64String(File.ReadAllBytes(Path.Combine(Repository.Root, "wwwroot", "lib", $"{font}-latin-wght-normal.woff2")));
}
