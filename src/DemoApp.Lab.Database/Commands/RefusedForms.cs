namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// What is refused in one form only. CONFIG SET would change or break the node behind the endpoint (with some options Garnet 2.2.8 answers
/// with bytes that are no reply, with others it ends the connection), and the next node would not have the change.
/// </summary>
internal static class RefusedForms
{
    /// <param name="name">Upper case.</param>
    /// <param name="command">The arguments, the name first.</param>
    /// <returns>The error line, or null.</returns>
    public static string? Find(string name, byte[][] command) => name switch
    {
        "OBJECT" when Has(command, "ENCODING") => Refusals.Of("OBJECT ENCODING"),
        "CONFIG" when Has(command, "SET") => Refusals.Of("CONFIG SET"),
        "CONFIG" when Has(command, "REWRITE") => Refusals.Of("CONFIG REWRITE"),
        // Garnet answers nothing to the first, and begins a transaction at the second.
        "WATCH" or "WATCHMS" or "WATCHOS" when command.Length == 1 =>
            $"ERR wrong number of arguments for '{name.ToLowerInvariant()}' command",
        "MULTI" when command.Length > 1 => "ERR wrong number of arguments for 'multi' command",
        _ when HasEmptyBound(name, command) => Bounds(name, command),
        _ => null,
    };

    /// <summary>
    /// The ranges of sorted sets. Garnet 2.2.8 ends the connection at a bound of no bytes; within a transaction that would end the node.
    /// </summary>
    public static bool TakesBounds(string name) => name is "ZCOUNT" or "ZLEXCOUNT" or "ZRANGE" or "ZRANGEBYLEX" or "ZRANGEBYSCORE"
        or "ZREVRANGE" or "ZREVRANGEBYLEX" or "ZREVRANGEBYSCORE";

    private static bool HasEmptyBound(string name, byte[][] command) =>
        TakesBounds(name) && command is [_, _, [], ..] or [_, _, _, [], ..];

    private static string Bounds(string name, byte[][] command) =>
        name.Contains("LEX", StringComparison.Ordinal) || Array.Exists(command, word => word.Is("BYLEX"))
            ? "ERR min or max not valid string range item"
        : name is "ZREVRANGE" || (name is "ZRANGE" && !Array.Exists(command, word => word.Is("BYSCORE")))
            ? "ERR value is not an integer or out of range"
            : "ERR min or max is not a float";

    private static bool Has(byte[][] command, string form) => command.Length > 1 && command[1].Is(form);
}

/// <summary>The errors for what an Active-Active database does not do: one wording, in one place.</summary>
internal static class Refusals
{
    public static string Of(string what) => $"ERR {what} is not supported on an Active-Active database";

    public static string Of(string what, string why) => $"{Of(what)}: {why}";
}
