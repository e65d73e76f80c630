using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text;
using RESPite.Messages;

// RESPite, the RESP reader of StackExchange.Redis, marks its API as experimental. Only this file uses it.
#pragma warning disable SER004

namespace DemoApp.Tester.Wire;

/// <summary>A RESP2 or RESP3 value.</summary>
/// <param name="Type">The first byte of its encoding, such as <c>*</c> for an array.</param>
internal sealed record RespValue(char Type, byte[] Bytes, RespValue[] Items)
{
    /// <summary>Reaches the flags of a subcommand in the reply to COMMAND. Deeper values are skipped.</summary>
    private const int MaxDepth = 5;

    public string Text => Encoding.UTF8.GetString(Bytes);

    /// <summary>Null unless this is an error reply.</summary>
    public string? Error => Type is '-' or '!' ? Text : null;

    /// <summary>Whether it is nil, 0, false or empty, or consists of such values.</summary>
    public bool IsEmpty => (Type, Bytes) is (_, []) or (':', [(byte)'0']) or ('#', [(byte)'f']) && Items.All(item => item.IsEmpty);

    /// <summary>Returns the value of a field of a map, or of an array in which names and values alternate.</summary>
    public string? GetField(string name) => Items.Chunk(2).FirstOrDefault(pair => pair[0].Text == name)?[^1].Text;

    public static byte[] EncodeCommand(params IReadOnlyList<byte[]> words) =>
        [.. Encoding.ASCII.GetBytes($"*{words.Count}\r\n"), .. words.SelectMany(word => EncodeString('$', word))];

    public static byte[] EncodeCommand(params string[] words) => EncodeCommand([.. words.Select(Encoding.UTF8.GetBytes)]);

    public static byte[] EncodeString(char type, byte[] bytes) =>
        [.. Encoding.ASCII.GetBytes($"{type}{bytes.Length}\r\n"), .. bytes, .. "\r\n"u8];

    public static byte[] EncodeError(string error) => Encoding.UTF8.GetBytes($"-{error}\r\n");

    /// <summary>Returns each value of the stream with its encoding, until the stream ends.</summary>
    /// <param name="areRequests">Whether a line that is no array is an inline command.</param>
    /// <param name="isOpaque">While it returns true, the bytes are returned as they come, with a value that means nothing.</param>
    /// <exception cref="InvalidDataException">The stream is not RESP.</exception>
    public static async IAsyncEnumerable<(RespValue Value, byte[] Frame)> ReadAllAsync(
        Stream stream, bool areRequests, [EnumeratorCancellation] CancellationToken ct, Func<bool>? isOpaque = null)
    {
        var pipe = PipeReader.Create(stream, new(bufferSize: 32 * 1024, leaveOpen: true));
        var scan = default(RespScanState);
        ReadResult read;
        do
        {
            read = await pipe.ReadAsync(ct);
            var rest = read.Buffer;
            if (isOpaque?.Invoke() is true)
            {
                yield return (new('_', [], []), rest.ToArray());
                rest = rest.Slice(rest.End);
            }
            while (!rest.IsEmpty && TryRead(rest, areRequests, ref scan) is { } found)
            {
                rest = rest.Slice(found.Frame.Length);
                yield return found;
            }
            pipe.AdvanceTo(rest.Start, rest.End);
        }
        while (!read.IsCompleted);
        await pipe.CompleteAsync();
    }

    private static (RespValue Value, byte[] Frame)? TryRead(ReadOnlySequence<byte> data, bool isRequest, ref RespScanState scan)
    {
        if (isRequest && data.FirstSpan is not [(byte)'*', ..])
        {
            return data.PositionOf((byte)'\n') is { } end ? ReadInline(data.Slice(0, data.GetPosition(1, end)).ToArray()) : null;
        }
        try
        {
            if (!scan.TryRead(data.Slice(scan.TotalBytes), out _))
            {
                return null;
            }
            var frame = data.Slice(0, scan.TotalBytes).ToArray();
            var reader = new RespReader(frame);
            scan = default;
            return (Read(ref reader, 0), frame);
        }
        catch (Exception e) when (e is InvalidOperationException or FormatException or OverflowException or ArgumentException)
        {
            throw new InvalidDataException("The peer does not speak RESP.", e);
        }
    }

    private static (RespValue, byte[]) ReadInline(byte[] line)
    {
        var words = Encoding.UTF8.GetString(line).Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        return (new('*', [], [.. words.Select(word => new RespValue('$', Encoding.UTF8.GetBytes(word), []))]), line);
    }

    private static RespValue Read(ref RespReader reader, int depth)
    {
        reader.TryMoveNext(checkError: false);
        var type = (char)reader.Prefix;
        if (reader.IsNull || !reader.IsAggregate)
        {
            return new(type, reader.IsNull ? [] : reader.ReadByteArray()!, []);
        }
        if (depth == MaxDepth)
        {
            reader.SkipChildren();
            return new(type, [], []);
        }
        var items = new RespValue[reader.AggregateLength()];
        for (var i = 0; i < items.Length; i++)
        {
            items[i] = Read(ref reader, depth + 1);
        }
        return new(type, [], items);
    }
}
