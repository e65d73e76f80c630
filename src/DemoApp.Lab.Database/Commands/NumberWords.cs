using System.Buffers.Text;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// Numbers and options, checked before the node sees them: when it rejects one, Garnet (2.2.8 to 2.2.13) leaves a record of an empty hash or
/// sorted set behind that breaks every later KEYS.
/// </summary>
internal static class NumberWords
{
    private const string NoFloat = "ERR value is not a valid float";

    public static Func<byte[][], string?> Integer(int at) => command =>
        Utf8Parser.TryParse(command[at], out long _, out var used) && used == command[at].Length
            ? null : "ERR value is not an integer or out of range";

    public static Func<byte[][], string?> Float(int at) => command => IsFloat(command[at]) ? null : NoFloat;

    public static Func<byte[][], string?> FiniteFloat(int at) => command =>
        !IsFloat(command[at]) ? NoFloat : double.IsFinite(command[at].Double()) ? null : "ERR value is NaN or Infinity";

    /// <summary>ZADD: scores and members by turns, behind the options.</summary>
    public static string? OfZadd(byte[][] command)
    {
        var (scores, words) = (ScoreArguments.OfZadd(command).Scores, command.Length - ScoreArguments.OptionsOf(command));
        return words % 2 != 0 || words == 0 ? "ERR syntax error"
            : Has("NX") && Has("XX") ? "ERR XX and NX options at the same time are not compatible"
            : (Has("GT") && Has("LT")) || (Has("NX") && (Has("GT") || Has("LT"))) ? "ERR GT, LT, and/or NX options at the same time are not compatible"
            : Has("INCR") && scores.Length > 1 ? "ERR INCR option supports a single increment-element pair"
            : Array.TrueForAll(scores, IsFloat) ? null : NoFloat;

        bool Has(string option) => command.IndexOf(option, 2) is var at and >= 0 && at < command.Length - words;
    }

    private static bool IsFloat(byte[] word) =>
        word.IsAny("inf", "+inf", "-inf", "infinity", "+infinity", "-infinity") ||
        (Utf8Parser.TryParse(word, out double number, out var used) && used == word.Length && double.IsFinite(number));
}
