using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.Commands;

/// <summary>A rule made of what it asks and what it derives.</summary>
internal sealed class AskingRule(Action<WriteOutcome, Author> derive) : WriteRule
{
    /// <summary>The question before, for these arguments; null for none.</summary>
    public Func<byte[][], byte[][]?>? Asks { get; init; }

    /// <summary>The question after, for these arguments; null for none.</summary>
    public Func<byte[][], byte[][]?>? AsksAfter { get; init; }

    /// <summary>Why these arguments are refused; null when they are not.</summary>
    public Func<byte[][], string?>? Forbids { get; init; }

    /// <summary>How much it adds, where that is not about its own words.</summary>
    public Func<byte[][], Replica, long>? Added { get; init; }

    /// <summary>The effects follow from the arguments alone.</summary>
    public bool IgnoresReply { get; init; }

    /// <summary>Its second word is the only key, and its values are words of its own.</summary>
    public bool HasOneKey { get; init; }

    /// <summary>True for words that are executed on the state, by <see cref="OnState"/>.</summary>
    public Func<byte[][], bool>? IsOnState { get; init; }

    /// <inheritdoc cref="WriteRule.Answer"/>
    public Func<byte[][], Author, RespValue?>? OnState { get; init; }

    /// <inheritdoc cref="WriteRule.Search"/>
    public Func<byte[][], byte[][]?>? Searches { get; init; }

    public override byte[][]? Search(byte[][] command) => Searches?.Invoke(command);

    public override bool Waits(byte[][] command, Replica replica) => IsOnState is not null && IsOnState(command);

    public override RespValue? Answer(byte[][] command, Author author)
    {
        author.IsViewBehind = true;
        try
        {
            return OnState?.Invoke(command, author);
        }
        finally
        {
            author.IsViewBehind = false;
        }
    }

    public override bool ReadsReply => !IgnoresReply;

    public override bool Grows => Added is not null;

    public override long Adds(byte[][] command, Replica replica) => Added?.Invoke(command, replica) ?? base.Adds(command, replica);

    public override IReadOnlyList<byte[][]> Before(byte[][] command) => Asks?.Invoke(command) is { } question ? [question] : [];

    public override IReadOnlyList<byte[][]> After(byte[][] command) => AsksAfter?.Invoke(command) is { } question ? [question] : [];

    public override string? Refuses(byte[][] command) => Forbids?.Invoke(command);

    public override LargeCommand? Beside(byte[][] command, Author author) =>
        HasOneKey && command.MaxBy(word => word.Length) is { } value && ValueSink.IsLarge(value) ? new(this, () => value) : null;

    /// <inheritdoc cref="WriteRule.Fail"/>
    public Action<byte[][], Author>? Failed { get; init; }

    /// <inheritdoc cref="WriteRule.Corrects"/>
    public Func<byte[][], RespValue, RespValue?>? Right { get; init; }

    public override RespValue? Corrects(byte[][] command, RespValue reply, Author author) => Right?.Invoke(command, reply);

    public override void Fail(byte[][] command, Author author) => Failed?.Invoke(command, author);

    public override void Derive(WriteOutcome outcome, Author author) => derive(outcome, author);
}
