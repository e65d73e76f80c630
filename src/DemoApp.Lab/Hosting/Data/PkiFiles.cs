using System.Security.Cryptography;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Reads and writes the files in pki/. A damaged file is backed up and treated as missing.</summary>
internal sealed class PkiFiles(LabDirectory directory, DateTimeOffset now)
{
    /// <param name="parse">Returns null or throws a CryptographicException if the file is damaged.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public T? Read<T>(string file, Func<string, T?> parse)
        where T : class
    {
        var path = directory.OfPki(file);
        if (!File.Exists(path))
        {
            return null;
        }

        var read = TryParse(File.ReadAllText(path).Trim(), parse);
        if (read is null)
        {
            directory.SetAside(path, now);
        }

        return read;
    }

    public string ReadOrCreate(string file, Func<string, string?> parse, Func<string> create) =>
        Read(file, parse) ?? Write(file, create());

    public string Write(string file, string text)
    {
        LabDirectory.WriteSecret(directory.OfPki(file), text);
        return text;
    }

    private static T? TryParse<T>(string text, Func<string, T?> parse)
        where T : class
    {
        try
        {
            return parse(text);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return null;
        }
    }
}
