using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// Runs a command with a large value in the background, so that only commands on the same key wait for it. A background thread stages the
/// value on disk and runs the command on Garnet. The writer then receives this object as an <see cref="IQuestion"/>, and only records the
/// effects.
/// </summary>
internal sealed class LargeWrite : IQuestion
{
    /// <summary>The writer handles smaller values faster than another thread could start.</summary>
    private const int MinValueBytes = 1 << 20;

    /// <summary>Bounds the bytes before the value in its record, the key excluded.</summary>
    private const int MaxHeaderBytes = 512;

    private readonly WriteJob job;
    private readonly LargeCommand large;
    private readonly Primary primary;
    private readonly LogBuilder log;
    private readonly Round round;
    private readonly long version;
    private readonly long reservedBytes;
    private GarnetSession? session;
    private Exception? failure;

    private LargeWrite(WriteJob job, LargeCommand large, Primary primary, LogBuilder log, ILogger logger)
    {
        (this.job, this.large, this.primary, this.log) = (job, large, primary, log);
        round = new Round(primary.Author, logger);
        version = primary.Replica.VersionOf(Key);
        reservedBytes = primary.Limits.Reserve(Command);
    }

    public byte[] Key => Command.Args[1];

    public StagedValue? Staged { get; private set; }

    private WriteCommand Command => job.Commands[0];

    /// <summary>Returns true if the job should run in the background. A refused job never does: its value would be built in vain.</summary>
    public static bool IsLarge(WriteJob job, Primary primary) =>
        job.Commands is [var command] && !job.IsTransaction && (job.Bytes >= MinValueBytes || command.Info.Grows) &&
        command.Info.Refuses(command.Args) is null && primary.Limits.GetRefusal(command.Info, command.Args) is null &&
        command.Info.Rule?.Beside(command.Args, primary.Author) is not null;

    /// <summary>Returns null if the job no longer qualifies in the current state; the writer then runs or refuses it.</summary>
    public static LargeWrite? TryCreate(WriteJob job, Primary primary, LogBuilder log, ILogger logger) =>
        job.Commands[0] is var command && primary.Limits.GetRefusal(command.Info, command.Args) is null &&
        command.Info.Rule!.Beside(command.Args, primary.Author) is { } large
            ? new(job, large, primary, log, logger)
            : null;

    /// <summary>Does the slow part. Any thread may call it.</summary>
    public void Run(IReadOnlyList<Volume> volumes)
    {
        try
        {
            Staged = StagedValue.Write(large.CreateValue(), LogRecord.HeadLength + MaxHeaderBytes + Key.Length, volumes);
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
        own.Limits.Release(reservedBytes);
        if (failure is IOException or UnauthorizedAccessException)
        {
            job.Refuse(DiskState.FormatRefusal(failure));
        }
        else if (failure is not null)
        {
            throw new InvalidDataException("A large write failed.", failure);
        }
        else
        {
            if (own.Replica.VersionOf(Key) != version)
            {
                // A peer's write or an expiry changed the key meanwhile, so Garnet's value must be rewritten.
                own.Author.ShowAgain(Key);
            }

            log.ValueAt = Staged?.Offset;
            own.Derive(round, session!, log);
            log.ValueAt = null;
        }

        session?.Dispose();
        return () => Answers.Give([job]);
    }

    public void Fail(Exception e)
    {
        session?.Dispose();
        Staged?.Dispose();
        if (e is DiskFullException)
        {
            job.Refuse(DiskState.FormatRefusal(e));
            Answers.Give([job]);
        }
        else
        {
            job.Fail(e);
        }
    }
}
