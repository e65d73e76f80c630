using System.Text;

namespace DemoApp.Lab.Database.Scripts;

/// <summary>Parses a script's optional first line, such as "#!lua flags=no-writes".</summary>
internal static class Shebang
{
    /// <summary>Returns the error reply for an invalid shebang; otherwise null.</summary>
    public static string? Validate(byte[] source) =>
        GetLine(source) is not { } line || line is ['#', '!', 'l', 'u', 'a'] || line.StartsWith("#!lua ", StringComparison.Ordinal)
            ? null
            : $"ERR Unexpected engine in script shebang: {line}";

    public static bool HasNoWrites(byte[] source) => GetLine(source)?.Contains("no-writes", StringComparison.Ordinal) == true;

    /// <summary>Removes the shebang but keeps its line break, so line numbers stay correct.</summary>
    public static byte[] Strip(byte[] source) => GetLine(source) is { } line ? source[line.Length..] : source;

    private static string? GetLine(byte[] source) => !source.AsSpan().StartsWith("#!"u8) ? null
        : Encoding.Latin1.GetString(source.AsSpan().IndexOf((byte)'\n') is var end and >= 0 ? source[..end] : source);
}
