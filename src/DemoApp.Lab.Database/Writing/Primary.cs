using System.Buffers;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using DemoApp.Lab.Database.Scripts;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// The state that serves: the Active-Active replica and the node that shows it. Driven by the one <see cref="Writer"/>; only sessions for
/// reading are opened from elsewhere.
/// </summary>
internal sealed partial class Primary : IDisposable
{
    /// <summary>It is not worth the clients' connections to save less.</summary>
    private const long SmallNode = 16 << 20;

    private const long LargeNode = 256 << 20;

    private readonly ILogger logger;
    private readonly JobRunner runner;
    private readonly NodeWriter nodeWriter;
    private readonly NodeView view;
    private readonly Incoming incoming;

    public Primary(Replica replica, GarnetNodeOptions options, TimeProvider time, ILoggerFactory loggers)
    {
        Replica = replica;
        logger = loggers.CreateLogger<Primary>();
        Node = new GarnetNode(options, loggers);
        nodeWriter = new NodeWriter(Node.Open());
        view = new NodeView(nodeWriter) { RunsReady = nodeWriter.RunNow };
        incoming = new Incoming(replica, nodeWriter, view);
        Author = new Author(replica, view);
        Scripts = new ScriptStore(time, logger);
        runner = new JobRunner(Author, Node, FlushView, Scripts, logger);
        replica.Show(view);
        FlushView();
    }

    public Replica Replica { get; }

    public GarnetNode Node { get; }

    public ScriptStore Scripts { get; }

    /// <summary>Of the writes that clients ask for.</summary>
    public Author Author { get; }

    /// <summary>Runs jobs in order, fills their replies, and adds their effects to the log.</summary>
    public void Execute(IReadOnlyList<WriteJob> jobs, LogBuilder log) => runner.Run(jobs, log);

    /// <inheritdoc cref="JobRunner.Derive"/>
    public void Derive(Round done, GarnetSession by, LogBuilder log) => runner.Derive(done, by, log);

    /// <summary>Applies what another site did, and adds it to the log; what was known already is left out.</summary>
    /// <param name="record">What it did.</param>
    /// <param name="log">Gets the effects.</param>
    /// <param name="valueAt">See <see cref="LogBuilder.ValueAt"/>.</param>
    /// <param name="block">A large text of the record as the node takes it.</param>
    /// <returns>How many effects were new.</returns>
    public int Apply(OutgoingRecord record, LogBuilder log, int? valueAt = null, PreparedSetCommand? block = null)
    {
        (log.ValueAt, view.Ready) = (valueAt, block);
        try
        {
            return incoming.Apply(record, log);
        }
        finally
        {
            (log.ValueAt, view.Ready) = (null, null);
            FlushView();
        }
    }

    public void Merge(Snapshot snapshot)
    {
        Node.Hold();
        Replica.Merge(snapshot, view);
        FlushView();
        Node.Release();
    }

    /// <summary>Forgets what all peers have seen, and ends what is over.</summary>
    public void Collect(LogBuilder log)
    {
        if (Replica.Collect(view) is { Length: > 0 } effects)
        {
            log.Add(LogRecordKind.Own, effects, Replica.Clock.Now);
        }

        FlushView();
    }

    public WriteLimits Limits => runner.Limits;

    /// <summary>
    /// A removed record keeps its place at the node: true when a new one, made from the state, would take less than half the memory.
    /// </summary>
    public bool IsBloated() => Node.UsedBytes() > 2 * Math.Max(SmallNode, Math.Max(Replica.Used, Math.Min(Limits.MaxMemory, LargeNode)));

    /// <summary>Goes back to what a volume has: what was done since is on no disk.</summary>
    /// <param name="directory">Of the volume.</param>
    /// <param name="lost">The records that found no room.</param>
    /// <exception cref="InvalidDataException">The volume cannot be read.</exception>
    public void Return(string directory, LogBuilder lost)
    {
        var touched = lost.KeysOf();
        var content = VolumeContent.Read(directory, Replica.Self, Replica.Clock);
        if (!content.Report.IsWhole || content.Replica.Self != Replica.Self)
        {
            throw new InvalidDataException($"{directory} cannot be read: {content.Report}");
        }

        Replica.Return(content.Replica);
        // Together, so that nobody finds a key missing that is only shown anew.
        nodeWriter.Write("*1\r\n$5\r\nMULTI\r\n"u8);
        foreach (var key in touched)
        {
            Replica.Show(key, view);
        }

        nodeWriter.Write("*1\r\n$4\r\nEXEC\r\n"u8);
        FlushView();
    }

    public void Dispose()
    {
        Scripts.Dispose();
        Node.Dispose();
    }

    private void FlushView()
    {
        nodeWriter.Flush();
        if (nodeWriter.TakeError() is { } error)
        {
            Log.ViewRefused(logger, error);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "The node rejected a replicated change: {Error}")]
        public static partial void ViewRefused(ILogger logger, string error);
    }
}
