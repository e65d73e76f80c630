using System.Text.RegularExpressions;

namespace DemoApp.Tester;

/// <summary>Takes passwords out of the text that the test quotes: a server's errors, the user's commands, and their output.</summary>
internal static partial class Passwords
{
    public const string Mask = "***";

    /// <summary>An echo may be escaped or cut off, so this many characters in a row count as the password.</summary>
    private const int MinEcho = 4;

    /// <summary>Masks the password of the test's Redis, and whatever <see cref="HideByForm"/> does.</summary>
    public static string Hide(string text, string? password)
    {
        foreach (var form in GetForms(password))
        {
            text = HideCutOff(text.Replace(form, Mask, StringComparison.Ordinal), form);
        }
        return HideByForm(text);
    }

    /// <summary>Masks the user and password of any URL, and the value of any option or JSON property that is called password.</summary>
    public static string HideByForm(string text) => PasswordValue().Replace(UserInfo().Replace(text, $"{Mask}@"), Mask);

    public static string RemoveFromUrl(string url) => UserInfo().Replace(url, "", count: 1);

    /// <summary>Returns an error reply without the arguments that Redis quotes, and only up to any echo of the password.</summary>
    /// <param name="password">The one that the refused command had, if any.</param>
    public static string HideInError(string error, string? password)
    {
        error = error.Split(", with args")[0];
        if (string.IsNullOrEmpty(password))
        {
            return error;
        }
        if (FixedError().Match(error) is { Success: true } known)
        {
            return known.Value;
        }
        var length = Math.Min(MinEcho, password.Length);
        for (var start = 0; start + length <= error.Length; start++)
        {
            if (password.AsSpan().Contains(error.AsSpan(start, length), StringComparison.Ordinal))
            {
                return error[..start] + Mask;
            }
        }
        return error;
    }

    private static string[] GetForms(string? password) => string.IsNullOrEmpty(password) ? [] : [password, Uri.EscapeDataString(password)];

    /// <summary>A long line of output is shortened, perhaps in the middle of the password.</summary>
    private static string HideCutOff(string line, string password)
    {
        for (var length = password.Length - 1; length > 0; length--)
        {
            if (line.EndsWith($"{password[..length]}…", StringComparison.Ordinal))
            {
                return $"{line[..^(length + 1)]}{Mask}…";
            }
        }
        return line;
    }

    [GeneratedRegex(@"(?<=[a-zA-Z]://)[^\s/?#]*@")]
    private static partial Regex UserInfo();

    [GeneratedRegex("""(?<=password=)('[^']*'|"[^"]*"|[^,\s]+)|(?<=password"\s*:\s*")(\\.|[^"\\])+""", RegexOptions.IgnoreCase)]
    private static partial Regex PasswordValue();

    /// <summary>Redis words these the same for every password, and many passwords share a word with them.</summary>
    [GeneratedRegex(
        @"^(WRONGPASS invalid username-password pair( or user is disabled)?\.?|ERR invalid password|ERR unknown command '(AUTH|HELLO)'"
        + @"|ERR AUTH <password> called without any password configured for the default user\.)",
        RegexOptions.IgnoreCase)]
    private static partial Regex FixedError();
}
