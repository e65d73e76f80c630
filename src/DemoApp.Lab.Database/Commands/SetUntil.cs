using System.Buffers.Text;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>SET with EXAT or PXAT, which the node does not know.</summary>
internal static class SetUntil
{
    public static bool Is(byte[][] command) => command.Length > 4 && (command.IndexOf("EXAT", 3) > 0 || command.IndexOf("PXAT", 3) > 0);

    /// <returns>Null: the node has the words for what is wrong.</returns>
    public static RespValue? Answer(byte[][] command, Author author)
    {
        bool nx = false, xx = false, get = false;
        long? until = null;
        for (var i = 3; i < command.Length; i++)
        {
            if (command[i].IsAny("EXAT", "PXAT") && until is null && i + 1 < command.Length)
            {
                if (!Utf8Parser.TryParse(command[i + 1], out long time, out var used) || used != command[i + 1].Length)
                {
                    return Error("ERR value is not an integer or out of range");
                }

                if (time <= 0 || time > long.MaxValue / 1000)
                {
                    return Error("ERR invalid expire time in 'set' command");
                }

                until = command[i++].Is("EXAT") ? time * 1000 : time;
                continue;
            }

            nx |= command[i].Is("NX");
            xx |= command[i].Is("XX");
            get |= command[i].Is("GET");
            if (!command[i].IsAny("NX", "XX", "GET"))
            {
                return null;
            }
        }

        if (until is null || (nx && xx))
        {
            return null;
        }

        var key = command[1];
        var state = author.Replica.Find(key);
        var part = Visible.PartOf(state, author.Replica.Clock.Now);
        if (get && part is not (Part.None or Part.Text))
        {
            return Error("WRONGTYPE Operation against a key holding the wrong kind of value");
        }

        var old = part == Part.Text ? CellValue.Text(state!.Text!) : null;
        var writes = nx ? part == Part.None : !xx || part != Part.None;
        if (writes && until > author.Replica.Clock.Now)
        {
            author.SetText(key, command[2], ExpiryWrite.Until(until.Value));
        }
        else if (writes)
        {
            author.Delete(key);
        }

        return get ? new RespValue((byte)'$', old, null) : writes ? new RespValue((byte)'+', "OK"u8.ToArray(), null) : new RespValue((byte)'$', null, null);
    }

    private static RespValue Error(string line) => new((byte)'-', System.Text.Encoding.ASCII.GetBytes(line), null);
}
