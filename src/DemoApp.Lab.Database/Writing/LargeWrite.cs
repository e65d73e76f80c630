using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// Prepares a write of a large value in the background, so that other clients do not wait for it: it stages the value on disk.
/// The writer then receives this object as an <see cref="IQuestion"/>, and runs the command as usual.
/// </summary>
internal sealed class LargeWrite : IQuestion
{
    /// <summary>The writer handles smaller values faster than another thread could start.</summary>
    public const int MinValueBytes = 1 << 20;

    /// <summary>Bounds the bytes before the value in its record, the key excluded.</summary>
    private const int MaxHeaderBytes = 512;

    private readonly WriteJob job;
    private Exception? failure;

    private LargeWrite(WriteJob job) => this.job = job;

    public StagedValue? Staged { get; private set; }

    private WriteCommand Command => job.Commands[0];

    /// <summary>
    /// Returns null for a job that the writer runs at once. A refused one is such a job: its value would be staged in vain.
    /// </summary>
    public static LargeWrite? TryCreate(WriteJob job, Primary primary)
    {
        if (job.IsTransaction || job.Bytes < MinValueBytes || job.Commands is not [var command] ||
            command.Info.Name is not ("SET" or "SETEX" or "PSETEX" or "SETNX" or "GETSET" or "HSET" or "HMSET" or "HSETNX") ||
            command.Info.Validate(command.Args) is not null || !Array.Exists(command.Args, arg => arg.Length >= MinValueBytes))
        {
            return null;
        }

        primary.Limits.Expect(job.Bytes);
        return primary.Limits.GetRefusal(command, mayReclaim: false) is null ? new(job) : null;
    }

    /// <summary>Writes a value to the volumes, and leaves space before it for the rest of its record.</summary>
    public static StagedValue Stage(byte[] key, byte[] value, IReadOnlyList<Volume> volumes) =>
        StagedValue.Write(value, LogRecord.HeadLength + MaxHeaderBytes + key.Length, volumes);

    /// <summary>Does the slow part. Any thread may call it.</summary>
    public void Prepare(IReadOnlyList<Volume> volumes)
    {
        try
        {
            Staged = Stage(Command.Args[1], Command.Args.MaxBy(arg => arg.Length)!, volumes);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            failure = e;
        }
    }

    public Action Answer(Primary primary)
    {
        if (failure is null)
        {
            primary.WithLargeValue(Staged!.Offset, () => primary.Execute(job));
        }
        else
        {
            job.Refuse(DiskState.FormatRefusal(failure));
        }

        return () => Answers.Give([job]);
    }

    public void Fail(Exception e)
    {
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
