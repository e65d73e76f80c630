using System.Security.Cryptography;
using System.Text;
using DemoApp.Platform.Files;

namespace DemoApp.Cli.Teams;

/// <summary>A text file of the workshop's folder.</summary>
/// <param name="Name">The path below that folder, with forward slashes.</param>
/// <param name="IsSecret">Whether only the owner may read it.</param>
internal sealed record WorkshopFile(string Name, string Text, bool IsSecret = false)
{
    /// <summary>Git may change the line endings, which is no edit.</summary>
    public string Text { get; } = Text.ReplaceLineEndings("\n");

    /// <summary>The checksum and the name, as sha256sum prints them.</summary>
    public string Fingerprint => $"{Hash(Text)}  {Name}";

    /// <returns>Null if there is no such file.</returns>
    public static WorkshopFile? Read(string folder, string name)
    {
        var path = Path.GetFullPath(name, folder);
        return File.Exists(path) ? new(name, File.ReadAllText(path)) : null;
    }

    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    public void Write(string folder) =>
        AtomicFile.Write(Path.GetFullPath(Name, folder), stream => stream.Write(Encoding.UTF8.GetBytes(Text)), IsSecret);
}
