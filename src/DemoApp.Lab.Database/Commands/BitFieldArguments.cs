using System.Buffers.Text;

namespace DemoApp.Lab.Database.Commands;

internal static class BitFieldArguments
{
    /// <summary>
    /// Returns the string length up to the last field that the command writes. Arguments that Garnet would reject count as 0.
    /// </summary>
    public static long GetRequiredLength(byte[][] command)
    {
        var longest = 0L;
        for (var i = 2; i + 2 < command.Length; i++)
        {
            if (command[i].IsAny("SET", "INCRBY")
                && command[i + 1] is [_, .. var digits] && ParseOrZero(digits) is > 0 and <= 64 and var width)
            {
                var end = command[i + 2] is [(byte)'#', .. var fields]
                    ? (ParseOrZero(fields) + 1) * width
                    : ParseOrZero(command[i + 2]) + width;
                longest = Math.Max(longest, (end + 7) / 8);
            }
        }

        return longest;
    }

    private static long ParseOrZero(ReadOnlySpan<byte> digits) =>
        Utf8Parser.TryParse(digits, out long number, out var used) && used == digits.Length && number is >= 0 and < uint.MaxValue
            ? number
            : 0;
}
