namespace DemoApp.Features.Stage;

/// <summary>Section <c>Stage</c>.</summary>
internal sealed record StageOptions
{
    /// <summary>A longer link makes a QR code too dense to scan from a seat, and its text would not fit the closing screen.</summary>
    private const int MaxLinkLength = 200;

    /// <summary>Where the QR code leads; null if not set. A missing scheme is added, because a phone's camera needs one.</summary>
    public string? Address
    {
        get;
        init => field = value?.Trim() switch
        {
            null or "" => null,
            var address => address.Contains("://", StringComparison.Ordinal) ? address : $"http://{address}",
        };
    }

    /// <summary>The presenter's own address for the materials; null if not set.</summary>
    public string? Link
    {
        get;
        init => field = string.IsNullOrWhiteSpace(value) ? null : value.Trim();
    }

    public IEnumerable<string> FindErrors()
    {
        if (Link is { Length: > MaxLinkLength })
        {
            yield return $"Stage:Link has {Link.Length} characters. Use at most {MaxLinkLength}, so that the room can scan its QR code.";
        }
        else if (Link is not null && !IsWebAddress(Link))
        {
            yield return $"Stage:Link is '{Link}'. Use an http or https URL without spaces, such as https://example.com/redis-talk.";
        }
    }

    private static bool IsWebAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https" && !text.Any(char.IsWhiteSpace);
}
