using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace DemoApp.Platform.Assets;

/// <summary>wwwroot/js/shared/reload.js, the only inline script. The Content Security Policy allows it by its hash.</summary>
internal static partial class ReloadScript
{
    /// <summary>Every refresh carries it, so it has no comments and no indentation.</summary>
    public static string Text { get; } = Read();

    public static string Hash { get; } = $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(Text)))}'";

    private static string Read()
    {
        using var reader = new StreamReader(typeof(ReloadScript).Assembly.GetManifestResourceStream("DemoApp.reload.js")!);
        var code = Comment().Replace(reader.ReadToEnd(), "");
        return string.Join('\n', code.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
    }

    [GeneratedRegex(@"^ *//.*|/\*\*.*?\*/", RegexOptions.Multiline)]
    private static partial Regex Comment();
}
