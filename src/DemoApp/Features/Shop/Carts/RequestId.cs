using System.Buffers;
using System.Globalization;
using System.Security.Cryptography;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// Names one change, however often it is sent: the hidden field of a form, or the header Idempotency-Key. Scoped to the attendee's
/// cart, so it need
/// not be a secret: the process and a counter make it unique.
/// </summary>
internal static class RequestId
{
    public const string Field = "request";
    public const string Header = "Idempotency-Key";

    private const int Longest = 64;
    private const string Rule = "The request ID must have 1 to 64 characters: A-Z, a-z, 0-9, '-', '_' or '.'.";
    private static readonly SearchValues<char> Allowed =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.");

    private static int count;

    /// <summary>Names this process among all that write to testdb.</summary>
    public static string Writer { get; } = RandomNumberGenerator.GetHexString(8, lowercase: true);

    public static string Make() => string.Create(CultureInfo.InvariantCulture, $"{Writer}{Interlocked.Increment(ref count):x8}");

    /// <summary>What the caller named the change; a fresh id when it did not.</summary>
    /// <exception cref="BadHttpRequestException">422: it is not fit to become part of a field's name.</exception>
    public static string Demand(string? given)
    {
        if (string.IsNullOrEmpty(given))
        {
            return Make();
        }
        // As a header it is a quoted string.
        var id = given is ['"', .. var inner, '"'] ? inner : given;
        return id.Length is > 0 and <= Longest && !id.AsSpan().ContainsAnyExcept(Allowed)
            ? id
            : throw new BadHttpRequestException(Rule, StatusCodes.Status422UnprocessableEntity);
    }
}
