using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// A command with a large value, done beside the writer, so that only those wait who name its key: on another thread the value goes to the
/// disks and the command to the node. Then the writer takes it as a question, and only has to note what was done.
/// </summary>
internal sealed class LargeWrite : IQuestion
{
    /// <summary>With less, the writer is done before another thread has begun.</summary>
    private const int Least = 1 << 20;

    /// <summary>More than comes before the value in its record, besides the key.</summary>
    private const int Head = 512;

    private readonly WriteJob job;
    private readonly LargeCommand large;
    private readonly Primary primary;
    private readonly LogBuilder log;
    private readonly Round round;
    private readonly long version;
    private readonly long memory;
    private GarnetSession? session;
    private Exception? failure;

    private LargeWrite(WriteJob job, LargeCommand large, Primary primary, LogBuilder log, ILogger logger)
    {
        (this.job, this.large, this.primary, this.log) = (job, large, primary, log);
        round = new Round(primary.Author, logger);
        version = primary.Replica.VersionOf(Key);
        memory = primary.Limits.Reserve(Command);
    }

    public byte[] Key => Command.Args[1];

    public ValueAhead? Ahead { get; private set; }

    private WriteCommand Command => job.Commands[0];

    /// <summary>True for a job that is worth it. What the limits refuse is none: its value would be made only to be thrown away.</summary>
    public static bool IsLarge(WriteJob job, Primary primary) =>
        job.Commands is [var command] && !job.IsTransaction && (job.Bytes >= Least || command.Info.Grows) &&
        command.Info.Refuses(command.Args) is null && primary.Limits.Refuses(command.Info, command.Args) is null && command.Info.Rule?.Beside(command.Args, primary.Author) is not null;

    /// <summary>Takes over the job, by the state as it is now; null: it is refused, and the writer says why.</summary>
    public static LargeWrite? Of(WriteJob job, Primary primary, LogBuilder log, ILogger logger) =>
        job.Commands[0] is var command && primary.Limits.Refuses(command.Info, command.Args) is null &&
        command.Info.Rule!.Beside(command.Args, primary.Author) is { } large
            ? new(job, large, primary, log, logger)
            : null;

    /// <summary>What takes long. On any thread.</summary>
    public void Work(IReadOnlyList<Volume> volumes)
    {
        try
        {
            Ahead = ValueAhead.Write(large.Value(), LogRecord.HeadLength + Head + Key.Length, volumes);
            session = primary.Node.Open(job.Protocol);
            var command = Command with { Info = Command.Info with { Rule = large.Rule } };
            round.Add(new Step(job, command, large.Rule.Before(command.Args), large.Rule.After(command.Args), null));
            round.Execute(session);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            failure = e;
        }
    }

    public Action Answer(Primary own)
    {
        own.Limits.Free(memory);
        if (failure is IOException or UnauthorizedAccessException)
        {
            job.Refuse(DiskState.RefusalOf(failure));
        }
        else if (failure is not null)
        {
            throw new InvalidDataException("A large write failed.", failure);
        }
        else
        {
            if (own.Replica.VersionOf(Key) != version)
            {
                // A peer's write, or the end of its time, came to the node in between.
                own.Author.ShowAgain(Key);
            }

            log.ValueAt = Ahead?.Place;
            own.Derive(round, session!, log);
            log.ValueAt = null;
        }

        session?.Dispose();
        return () => Answers.Give([job]);
    }

    public void Fail(Exception e)
    {
        session?.Dispose();
        Ahead?.Dispose();
        if (e is DiskFullException)
        {
            job.Refuse(DiskState.RefusalOf(e));
            Answers.Give([job]);
        }
        else
        {
            job.Fail(e);
        }
    }
}
