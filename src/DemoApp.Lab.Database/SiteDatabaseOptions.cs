using System.Net;

namespace DemoApp.Lab.Database;

/// <summary>One site's database: whose it is and where its files are.</summary>
public sealed record SiteDatabaseOptions
{
    /// <summary>The site's name. It is in the name of every effect the site makes, so it must stay the same across starts.</summary>
    public required string Site { get; init; }

    /// <summary>Holds a volume for each node. Created when missing.</summary>
    public required string Directory { get; init; }

    public string Database { get; init; } = "testdb";

    /// <summary>What clients must give with AUTH or HELLO; null: nothing.</summary>
    public string? Password { get; init; }

    /// <summary>A snapshot is taken when so much time has passed and something was written, or when the log has grown so far.</summary>
    public TimeSpan SnapshotEvery { get; init; } = TimeSpan.FromMinutes(5);

    public long SnapshotAfterBytes { get; init; } = 64 << 20;

    /// <summary>How many bytes the keys may take at first, see <see cref="SiteDatabase.Memory"/>.</summary>
    public long Memory { get; init; } = 256L << 20;

    /// <summary>The highest value of <see cref="SiteDatabase.Memory"/>. A small database also gets small logs and buffers.</summary>
    public long MaxMemory { get; init; } = 1L << 30;

    /// <summary>Writes wait for a snapshot while the log is longer, and no more of it is kept for a peer.</summary>
    internal long MaxLogBytes => Math.Max(MaxMemory / 2, 8 << 20);

    /// <summary>A request is buffered whole before it can be refused with OOM, so a much larger one than the database is not read.</summary>
    internal long MaxRequestBytes => Math.Max(MaxMemory * 2, 32 << 20);

    /// <summary>Refuses commands, transactions and scripts with keys of several hash slots, as real Active-Active does.</summary>
    public bool StrictSlots { get; init; }

    /// <summary>
    /// Takes the ends of a connection to the database. If a proxy made it, this returns those of the client's connection to the proxy;
    /// otherwise the same. CLIENT LIST and CLIENT KILL use the result.
    /// </summary>
    public Func<(IPEndPoint Client, IPEndPoint Server), (IPEndPoint Client, IPEndPoint Server)> FindOrigin { get; init; } = ends => ends;
}
