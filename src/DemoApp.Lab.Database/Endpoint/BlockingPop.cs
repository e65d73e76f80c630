using System.Buffers.Text;
using System.Text;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Translates a blocking pop into the non-blocking commands that are retried until one succeeds.</summary>
/// <param name="Timeout">The unparsed timeout argument.</param>
/// <param name="Keys">The keys to watch.</param>
/// <param name="Attempts">The commands to try in order, each with the key that prefixes its reply, or null for no prefix.</param>
internal sealed record BlockingPop(byte[] Timeout, byte[][] Keys, IReadOnlyList<(byte[][] Command, byte[]? Key)> Attempts)
{
    /// <summary>Returns the minimum number of arguments, the command name included, or 0 if the command is no blocking pop.</summary>
    public static int GetMinArguments(string name) => name switch
    {
        "BLPOP" or "BRPOP" or "BZPOPMIN" or "BZPOPMAX" => 3,
        "BRPOPLPUSH" => 4,
        "BLMPOP" or "BZMPOP" => 5,
        "BLMOVE" => 6,
        _ => 0,
    };

    public static BlockingPop Parse(string name, byte[][] args)
    {
        var pop = Encoding.ASCII.GetBytes(name[1..]);
        return name switch
        {
            "BLMPOP" or "BZMPOP" => new(args[1], ParseKeys(args), [([pop, .. args[2..]], null)]),
            "BLMOVE" or "BRPOPLPUSH" => new(args[^1], [args[1]], [([pop, .. args[1..^1]], null)]),
            _ => new(args[^1], args[1..^1], [.. args[1..^1].Select(key => ((byte[][])[pop, key], (byte[]?)key))]),
        };
    }

    private static byte[][] ParseKeys(byte[][] args) =>
        Utf8Parser.TryParse(args[2], out int count, out _) && count > 0 ? args[3..Math.Min(args.Length, 3 + count)] : [];
}
