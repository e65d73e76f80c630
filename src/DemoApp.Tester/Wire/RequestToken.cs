using System.Text;

namespace DemoApp.Tester.Wire;

/// <summary>The value of <c>{id}</c>: a UUID that starts alike for all requests of a test, and ends with the request's number.</summary>
internal static class RequestToken
{
    private const int Digits = 12;

    private static readonly string Prefix = $"{Guid.NewGuid()}"[..^Digits];
    private static readonly byte[] PrefixBytes = Encoding.ASCII.GetBytes(Prefix);

    public static string Create(long number) => $"{Prefix}{number:D12}";

    /// <summary>Returns the numbers of the requests whose tokens are in the bytes.</summary>
    public static long[] Find(ReadOnlySpan<byte> bytes)
    {
        HashSet<long> numbers = [];
        while (bytes.IndexOf(PrefixBytes) is >= 0 and var index)
        {
            bytes = bytes[(index + PrefixBytes.Length)..];
            if (bytes.Length >= Digits && long.TryParse(bytes[..Digits], out var number))
            {
                numbers.Add(number);
            }
        }
        return [.. numbers];
    }

    public static long[] Find(RespValue value) => [.. Find(value.Bytes).Union(value.Items.SelectMany(Find))];
}
