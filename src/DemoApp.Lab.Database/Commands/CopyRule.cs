using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Implements COPY, which copies the expiry too.</summary>
internal sealed class CopyRule : EmulatedRule
{
    public override bool Grows => true;

    public override long Adds(byte[][] command, Replica replica) => MemoryUsage.Estimate(replica, command[1]);

    protected override RespValue Execute(byte[][] command, Author author)
    {
        var replaces = false;
        for (var i = 3; i < command.Length; i++)
        {
            if (command[i].Is("DB") && i + 1 < command.Length)
            {
                if (command[++i] is not [(byte)'0'])
                {
                    return Error("ERR DB index is out of range");
                }
            }
            else if (command[i].Is("REPLACE"))
            {
                replaces = true;
            }
            else
            {
                return Error(SyntaxError);
            }
        }

        if (command[1].AsSpan().SequenceEqual(command[2]))
        {
            return Error("ERR source and destination objects are the same");
        }

        if (Seen(command[1], author) is null || (!replaces && Seen(command[2], author) is not null))
        {
            return Integer(false);
        }

        author.Copy(command[1], command[2]);
        return Integer(true);
    }
}
