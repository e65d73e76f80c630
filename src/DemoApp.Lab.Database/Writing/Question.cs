using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Database.Writing;

/// <inheritdoc cref="IQuestion"/>
internal sealed class Question<T>(Func<Primary, T> ask)
    : TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously), IQuestion
{
    public StagedValue? Staged { get; init; }

    public Action Answer(Primary primary)
    {
        try
        {
            var answer = ask(primary);
            return () => TrySetResult(answer);
        }
        catch (Exception e) when (e is InvalidDataException or OperationCanceledException or IOException or UnauthorizedAccessException)
        {
            return () => TrySetException(e);
        }
    }

    public void Fail(Exception e) => TrySetException(e);
}

/// <summary>Something to be done with the state, by the writer, between batches.</summary>
internal interface IQuestion
{
    /// <summary>A value of its record that is on the disks already; else null.</summary>
    StagedValue? Staged => null;

    /// <summary>Asks, and returns what tells the asker once all is on disk.</summary>
    Action Answer(Primary primary);

    void Fail(Exception e);
}
