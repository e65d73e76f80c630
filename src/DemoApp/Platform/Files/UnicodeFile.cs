using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace DemoApp.Platform.Files;

/// <summary>Reads a text file that a person has written. The framework would silently replace each letter that is not UTF-8.</summary>
internal static class UnicodeFile
{
    /// <summary>A reader stays strict after UTF-8's byte order mark only if its encoding has that mark.</summary>
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <param name="error">Tells the user what to do if the file is not Unicode.</param>
    public static bool TryRead(string path, [NotNullWhen(true)] out string? text, [NotNullWhen(false)] out string? error)
    {
        try
        {
            (text, error) = (File.ReadAllText(path, StrictUtf8), null);
            return true;
        }
        catch (DecoderFallbackException)
        {
            (text, error) = (null, $"{path} is not Unicode. Save it as UTF-8.");
            return false;
        }
    }
}
