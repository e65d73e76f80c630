namespace DemoApp.Lab.Database.Writing;

/// <summary>One command of a round: what the node is asked before it and after it, or why it does not run.</summary>
internal readonly record struct Step(
    WriteJob Job,
    WriteCommand Command,
    IReadOnlyList<byte[][]> Before,
    IReadOnlyList<byte[][]> After,
    string? Refusal,
    bool IsTransaction = false)
{
    /// <summary>How many of the job's commands it stands for; see <see cref="QueueCommands"/>.</summary>
    public int Merged { get; init; } = 1;

    public int Questions => Before.Count + After.Count;
}
