using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Implements BITOP. Garnet's own version needs a library that its package does not include.</summary>
internal sealed class BitOpRule : EmulatedRule
{
    public override bool Grows => true;

    public override long Adds(byte[][] command, Replica replica) => StoreSizeEstimate.LargestSource(command, replica);

    protected override RespValue Execute(byte[][] command, Author author)
    {
        var (operation, target) = (command[1], command[2]);
        if (!operation.IsAny("AND", "OR", "XOR", "NOT"))
        {
            return Error(SyntaxError);
        }

        if (operation.Is("NOT") && command.Length != 4)
        {
            return Error("ERR BITOP NOT must be called with a single source key.");
        }

        byte[][] texts;
        try
        {
            texts = [.. command.Skip(3).Select(key => GetString(key, author) ?? [])];
        }
        catch (WrongTypeException)
        {
            return Error(WrongTypeError);
        }

        var result = new byte[texts.Max(text => text.Length)];
        for (var i = 0; i < result.Length; i++)
        {
            result[i] = operation.Is("NOT")
                ? (byte)~texts[0][i]
                : texts.Select(text => i < text.Length ? text[i] : (byte)0).Aggregate((a, b) =>
                (byte)(operation.Is("AND") ? a & b : operation.Is("OR") ? a | b : a ^ b));
        }

        if (result.Length == 0)
        {
            author.Delete(target);
        }
        else
        {
            author.SetText(target, result, ExpiryWrite.Clear);
        }

        return Number(result.Length);
    }
}
