using System.Buffers.Text;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Implements SET with EXAT or PXAT, which Garnet lacks.</summary>
internal static class SetWithAbsoluteExpiry
{
    public static bool Matches(byte[][] command) =>
        command.Length > 4 && (command.IndexOf("EXAT", 3) > 0 || command.IndexOf("PXAT", 3) > 0);

    /// <returns>The reply, or null for invalid options, which Garnet then reports.</returns>
    public static RespValue? Execute(byte[][] command, Author author)
    {
        bool nx = false, xx = false, get = false;
        long? expiresAt = null;
        for (var i = 3; i < command.Length; i++)
        {
            if (command[i].IsAny("EXAT", "PXAT") && expiresAt is null && i + 1 < command.Length)
            {
                if (!Utf8Parser.TryParse(command[i + 1], out long time, out var used) || used != command[i + 1].Length)
                {
                    return Error("ERR value is not an integer or out of range");
                }

                if (time <= 0 || time > long.MaxValue / 1000)
                {
                    return Error("ERR invalid expire time in 'set' command");
                }

                expiresAt = command[i++].Is("EXAT") ? time * 1000 : time;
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

        if (expiresAt is null || (nx && xx))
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
        if (writes && expiresAt > author.Replica.Clock.Now)
        {
            author.SetText(key, command[2], ExpiryWrite.Until(expiresAt.Value));
        }
        else if (writes)
        {
            author.Delete(key);
        }

        return get ? new RespValue((byte)'$', old, null)
            : writes ? new RespValue((byte)'+', "OK"u8.ToArray(), null)
            : new RespValue((byte)'$', null, null);
    }

    private static RespValue Error(string line) => new((byte)'-', System.Text.Encoding.ASCII.GetBytes(line), null);
}
