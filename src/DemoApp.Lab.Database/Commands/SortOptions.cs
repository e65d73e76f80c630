using System.Buffers.Text;

namespace DemoApp.Lab.Database.Commands;

/// <summary>The arguments of SORT after the key.</summary>
/// <param name="By">A pattern in which * stands for the element; null sorts by the element itself.</param>
/// <param name="Get">The patterns of the values to return; without any, the elements are returned.</param>
/// <param name="Count">The maximum number of results; negative means all.</param>
internal sealed record SortOptions(
    byte[]? By, IReadOnlyList<byte[]> Get, long Offset, long Count, bool IsDescending, bool IsAlpha, byte[]? Store)
{
    /// <summary>Returns null on a syntax error.</summary>
    public static SortOptions? Parse(byte[][] command)
    {
        var (options, get) = (new SortOptions(null, [], 0, -1, false, false, null), new List<byte[]>());
        for (var i = 2; i < command.Length; i++)
        {
            var left = command.Length - i - 1;
            if (command[i].IsAny("ASC", "DESC"))
            {
                options = options with { IsDescending = command[i].Is("DESC") };
            }
            else if (command[i].Is("ALPHA"))
            {
                options = options with { IsAlpha = true };
            }
            else if (command[i].Is("LIMIT") && left >= 2
                && TryParse(command[i + 1], out var offset) && TryParse(command[i + 2], out var count))
            {
                options = options with { Offset = Math.Max(0, offset), Count = count };
                i += 2;
            }
            else if (command[i].Is("BY") && left >= 1)
            {
                options = options with { By = command[++i] };
            }
            else if (command[i].Is("GET") && left >= 1)
            {
                get.Add(command[++i]);
            }
            else if (command[i].Is("STORE") && left >= 1)
            {
                options = options with { Store = command[++i] };
            }
            else
            {
                return null;
            }
        }

        return options with { Get = get };
    }

    private static bool TryParse(byte[] argument, out long number) =>
        Utf8Parser.TryParse(argument, out number, out var used) && used == argument.Length;
}
