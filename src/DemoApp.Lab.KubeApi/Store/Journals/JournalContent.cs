namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>Scans a journal and finds the latest line of each object.</summary>
internal sealed class JournalContent
{
    private readonly Dictionary<(string, string), JournalLine> latest = [];
    private JournalLine? last;

    /// <summary>The number of complete lines, including damaged ones.</summary>
    public int Lines { get; private set; }

    public int Damaged { get; private set; }

    public bool HasFormatHeader { get; private set; }

    /// <summary>The offset after the last complete line. Anything beyond it is a torn write that was never acknowledged.</summary>
    public long End { get; private set; }

    /// <summary>Whether the text after <see cref="End"/> is a valid line without a newline, as an editor may leave it.</summary>
    public bool LacksFinalNewline { get; private set; }

    /// <summary>
    /// The lines that a compaction keeps, in file order. A deletion is kept only if it is the last change, so that its resource version is
    /// not issued again.
    /// </summary>
    public IReadOnlyList<JournalLine> LiveLines =>
        [.. latest.Values.OrderBy(line => line.Start), .. last is { IsDeletion: true } deletion ? [deletion] : Array.Empty<JournalLine>()];

    /// <summary>Scans a whole journal, and creates it if it does not exist.</summary>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    public static JournalContent Open(string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        // An interrupted compaction may have left this file.
        File.Delete(path + ".new");
        if (!File.Exists(path))
        {
            File.WriteAllBytes(path, JournalFormat.Header);
        }
        if (Read(path) is { LacksFinalNewline: false } content)
        {
            return content;
        }
        File.AppendAllText(path, "\n");
        return Read(path);
    }

    /// <param name="path">The journal.</param>
    /// <param name="until">The offset at which to stop; it must be the end of a line.</param>
    /// <param name="ct">Cancels the scan.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static JournalContent Read(string path, long until = long.MaxValue, CancellationToken ct = default)
    {
        var content = new JournalContent();
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        var (buffer, filled) = (new byte[1 << 16], 0);
        while (content.End + filled < until && file.Read(buffer, filled, buffer.Length - filled) is > 0 and var read)
        {
            ct.ThrowIfCancellationRequested();
            filled += read;
            var used = content.ConsumeLines(buffer.AsSpan(0, filled), until);
            buffer.AsSpan(used, filled - used).CopyTo(buffer);
            filled -= used;
            if (filled == buffer.Length)
            {
                Array.Resize(ref buffer, buffer.Length * 2);
            }
        }
        content.LacksFinalNewline = JournalLine.Read(buffer.AsSpan(0, filled), content.End) is not null;
        return content;
    }

    /// <returns>The number of bytes consumed.</returns>
    private int ConsumeLines(ReadOnlySpan<byte> text, long until)
    {
        var used = 0;
        while (End < until && text[used..].IndexOf((byte)'\n') is >= 0 and var length)
        {
            if (length > 0)
            {
                Add(JournalLine.Read(text.Slice(used, length), End));
            }
            used += length + 1;
            End += length + 1;
        }
        return used;
    }

    private void Add(JournalLine? read)
    {
        Lines++;
        if (read is not { } line)
        {
            Damaged++;
            return;
        }
        if (line is { Collection: "", Key: "" })
        {
            HasFormatHeader = true;
            return;
        }
        last = line;
        latest.Remove((line.Collection, line.Key));
        if (!line.IsDeletion)
        {
            latest[(line.Collection, line.Key)] = line;
        }
    }
}
