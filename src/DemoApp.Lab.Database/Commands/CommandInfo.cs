namespace DemoApp.Lab.Database.Commands;

/// <summary>One command: its kind, and the rule or the refusal that goes with it.</summary>
/// <param name="Name">Upper case.</param>
/// <param name="Kind">What the endpoint does with it.</param>
/// <param name="Rule">For <see cref="CommandKind.Write"/>.</param>
/// <param name="Refusal">The error line without '-' and CRLF, for <see cref="CommandKind.Refused"/>.</param>
internal sealed record CommandInfo(string Name, CommandKind Kind, WriteRule? Rule = null, string? Refusal = null)
{
    /// <summary>The name as a word of a command.</summary>
    public byte[] Word { get; } = System.Text.Encoding.ASCII.GetBytes(Name);

    /// <inheritdoc cref="RefusedForms.TakesBounds"/>
    public bool TakesBounds { get; } = RefusedForms.TakesBounds(Name);

    /// <summary>Garnet 2.2.8 answers "$-1" for what is not there also in RESP3, where redis-py reads on and loses its place.</summary>
    public bool HasOldNulls { get; } = Name is "MGET";

    /// <summary>In RESP3, Garnet 2.2.8 ends the session when it pops an infinite score. The rule gives the reply its form.</summary>
    public bool RunsInResp2 { get; } = Name is "ZMPOP";

    /// <summary>Within a transaction of Garnet 2.2.8, a scan waits forever for the keys that the same transaction has locked.</summary>
    public bool ScansKeys { get; } = Name is "KEYS" or "SCAN" or "DBSIZE" or "INFO";

    /// <inheritdoc cref="WriteRule.Grows"/>
    public bool Grows { get; } = Rule?.Grows == true;

    private readonly int arity = Rule is null ? -1 : WriteArity.Of(Name);

    /// <summary>The error line for words that are not executed although the command is known; null when they are.</summary>
    public string? Refuses(byte[][] command) => WriteArity.Fits(arity, command.Length)
        ? Rule?.Refuses(command)
        : $"ERR wrong number of arguments for '{Name.ToLowerInvariant()}' command";
}
