using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Scripts;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// The database that serves: the Active-Active replica, on which all commands run. It is used only under the lock of the
/// <see cref="Writer"/>, except where a member says otherwise.
/// </summary>
internal sealed class Primary : IDisposable
{
    private readonly CommandRunner commands;
    private readonly JobRunner runner;
    private readonly Incoming incoming;
    private readonly Author author;
    private long remoteChanges;

    public Primary(Replica replica, TimeProvider time, ILogger logger)
    {
        (Replica, Scripts) = (replica, new ScriptStore(time, logger));
        (incoming, author) = (new Incoming(replica), new Author(replica));
        commands = new CommandRunner(new Keyspace(author));
        runner = new JobRunner(commands, new ScriptRunner(Scripts, commands), Blocked, EndStep, BeginBatch);
        Watched = new WatchedKeys(Keyspace);
        replica.Written = state =>
        {
            Blocked.OnWritten(state);
            Watched.OnWritten(state);
        };
    }

    public Replica Replica { get; }

    public ScriptStore Scripts { get; }

    /// <summary>Collects the effects for the next commit.</summary>
    public LogBuilder Records { get; } = new();

    public BlockedClients Blocked { get; } = new();

    public WatchedKeys Watched { get; }

    public Keyspace Keyspace => commands.Keyspace;

    public WriteLimits Limits => commands.Limits;

    /// <summary>The number of keys and elements that have changed since this primary started. Any thread may read it.</summary>
    public long Changes => commands.Changes + remoteChanges;

    /// <summary>The value of <see cref="Changes"/> that the last snapshot contains.</summary>
    public long SavedChanges { get; set; }

    /// <summary>Stops the replica's clock at the present, so that no key expires in the middle of a batch.</summary>
    public void BeginBatch()
    {
        Replica.Clock.Hold();
        Replica.TrimHistory();
        Replica.Expire();
    }

    /// <summary>Serves the clients that wait for what the batch wrote, and lets the clock run again.</summary>
    public void EndBatch()
    {
        runner.ServeBlocked();
        Replica.Clock.Release();
    }

    /// <summary>Runs a job, fills its replies, and adds its effects to <see cref="Records"/>.</summary>
    public void Execute(WriteJob job) => runner.Run(job);

    /// <summary>Replaces the replies of a job that was rolled back. Its reads are answered again, and the rest gets the error.</summary>
    public void Refuse(WriteJob job, string error) => job.Refuse(error, read => runner.RunCommand(job, read, isAdmitted: false));

    /// <summary>Applies another site's effects, and adds them to <see cref="Records"/>.</summary>
    /// <returns>The number of effects that were new.</returns>
    public int Apply(OutgoingRecord record)
    {
        var count = incoming.Apply(record, Records);
        remoteChanges += count;
        return count;
    }

    /// <summary>Runs a write whose value is already on disk.</summary>
    /// <param name="valueAt">See <see cref="LogBuilder.ValueAt"/>.</param>
    public void WithLargeValue(int valueAt, Action write)
    {
        Records.ValueAt = valueAt;
        try
        {
            write();
        }
        finally
        {
            Records.ValueAt = null;
        }
    }

    /// <summary>Drops the metadata that all peers have seen, and the keys that have expired everywhere.</summary>
    public void Collect() => Records.Add(LogRecordKind.Own, Replica.Collect(), Replica.Clock.Now);

    /// <summary>Rolls back to the state of a volume, because no disk had space for <see cref="Records"/>.</summary>
    /// <exception cref="InvalidDataException">The volume cannot be read.</exception>
    public void RollBack(string directory)
    {
        var content = VolumeContent.Read(directory, Replica.Self, Replica.Clock);
        if (!content.Report.IsWhole || content.Replica.Self != Replica.Self)
        {
            throw new InvalidDataException($"{directory} cannot be read: {content.Report}");
        }

        Replica.Return(content.Replica);
        Replica.Expire();
    }

    public void Dispose() => Scripts.Dispose();

    private void EndStep()
    {
        Records.Add(LogRecordKind.Own, author.Written(), Replica.Clock.Now);
        author.Forget();
    }
}
