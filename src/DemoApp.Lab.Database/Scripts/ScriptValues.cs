using System.Globalization;
using System.Text;
using KeraLua;

namespace DemoApp.Lab.Database.Scripts;

/// <summary>Converts RESP replies to Lua values, and Lua values to command arguments.</summary>
internal static class ScriptValues
{
    public static void Push(Lua lua, RespValue reply)
    {
        lua.CheckStack(4);
        switch ((char)reply.Kind)
        {
            case '+':
                PushField(lua, "ok"u8, reply.Bytes!);
                break;
            case '-' or '!':
                PushField(lua, "err"u8, reply.Bytes!);
                break;
            case ':' when long.TryParse(reply.Bytes, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number):
                lua.PushInteger(number);
                break;
            case '_':
                lua.PushNil();
                break;
            case '#':
                lua.PushBoolean(reply.Bytes is [(byte)'t']);
                break;
            case ',':
                lua.NewTable();
                lua.PushString("double");
                lua.PushNumber(double.TryParse(reply.Bytes, NumberStyles.Float, CultureInfo.InvariantCulture, out var score) ? score : 0);
                lua.RawSet(-3);
                break;
            case '%' or '~' when reply.Items is { } items:
                PushAggregate(lua, reply.Kind == (byte)'%', items);
                break;
            default:
                PushPlain(lua, reply);
                break;
        }
    }

    /// <summary>Formats a value as redis-server does for redis.call; returns null unless it is a string or a number.</summary>
    public static byte[]? ToArgument(Lua lua, int index) => lua.Type(index) switch
    {
        LuaType.String => lua.ToBuffer(index, false),
        LuaType.Number when lua.IsInteger(index) => Encoding.ASCII.GetBytes(lua.ToInteger(index).ToString(CultureInfo.InvariantCulture)),
        LuaType.Number => Format(lua.ToNumber(index)),
        _ => null,
    };

    private static byte[] Format(double number) => Encoding.ASCII.GetBytes(
        number == Math.Floor(number) && Math.Abs(number) < 1e17
            ? ((long)number).ToString(CultureInfo.InvariantCulture)
            : number.ToString("G17", CultureInfo.InvariantCulture).Replace("E", "e", StringComparison.Ordinal));

    private static void PushPlain(Lua lua, RespValue reply)
    {
        if (reply.Items is { } items)
        {
            lua.CreateTable(items.Length, 0);
            for (var i = 0; i < items.Length; i++)
            {
                Push(lua, items[i]);
                lua.RawSetInteger(-2, i + 1);
            }
        }
        else if (reply.Bytes is { } bytes)
        {
            lua.PushBuffer(bytes);
        }
        else
        {
            lua.PushBoolean(false);
        }
    }

    private static void PushField(Lua lua, ReadOnlySpan<byte> name, byte[] value)
    {
        lua.CreateTable(0, 1);
        lua.PushBuffer(name.ToArray());
        lua.PushBuffer(value);
        lua.RawSet(-3);
    }

    /// <summary>Pushes a RESP3 map or set as <c>{map = …}</c> or <c>{set = …}</c>.</summary>
    private static void PushAggregate(Lua lua, bool isMap, RespValue[] items)
    {
        lua.CreateTable(0, 1);
        lua.PushString(isMap ? "map" : "set");
        lua.CreateTable(0, items.Length);
        for (var i = 0; i < items.Length; i += isMap ? 2 : 1)
        {
            Push(lua, items[i]);
            if (isMap)
            {
                Push(lua, items[i + 1]);
            }
            else
            {
                lua.PushBoolean(true);
            }

            lua.RawSet(-3);
        }

        lua.RawSet(-3);
    }
}
