using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// How a write becomes effects. The writer runs, on the primary's node and with nothing in between: the questions of
/// <see cref="Before"/>, the command, the questions of <see cref="After"/>; then it calls <see cref="Derive"/> with the replies.
/// Most rules ask nothing. An error reply gives no effect: <see cref="Derive"/> is not called for it.
/// </summary>
internal abstract class WriteRule
{
    /// <summary>Commands to run before, each a list of arguments; only when the arguments make it necessary.</summary>
    public virtual IReadOnlyList<byte[][]> Before(byte[][] command) => [];

    public virtual IReadOnlyList<byte[][]> After(byte[][] command) => [];

    /// <summary>False when <see cref="Derive"/> does not look at a reply that is a number, which is then not read.</summary>
    public virtual bool ReadsReply => true;

    /// <summary>False for a command that the node would not even queue.</summary>
    public virtual bool NodeKnows => true;

    /// <summary>True for a command that goes through the writer and writes nothing.</summary>
    public virtual bool OnlyReads => false;

    /// <summary>A reason (an error line) to refuse these arguments although the command is known; null in general.</summary>
    public virtual string? Refuses(byte[][] command) => null;

    /// <summary>True when the command may add much more to the state than its words are long.</summary>
    public virtual bool Grows => false;

    /// <summary>About how many bytes the command adds to the state at most, by the state before it.</summary>
    public virtual long Adds(byte[][] command, Replica replica) => command.Sum(word => (long)word.Length);

    /// <summary>
    /// True when the command may be answered without the node: then all that was executed before must have been derived (and the view's
    /// commands sent), and <see cref="Answer"/> is asked first.
    /// </summary>
    public virtual bool Waits(byte[][] command, Replica replica) => false;

    /// <summary>
    /// Executes the command on the state alone and returns the reply; null when the node must be asked as usual. What the node must do
    /// is written to the author's view.
    /// </summary>
    public virtual RespValue? Answer(byte[][] command, Author author) => null;

    /// <summary>A read that runs first. If it finds anything or fails, the node gets the command and <see cref="Answer"/> is not asked.</summary>
    public virtual byte[][]? Search(byte[][] command) => null;

    /// <summary>
    /// The command in a form that can run beside others, which do not name its key; null when its value is not that large, or it must run in
    /// its turn. What is asked before and after it, and its effects, are then up to that form's rule.
    /// </summary>
    public virtual LargeCommand? Beside(byte[][] command, Author author) => null;

    /// <summary>The reply to give instead of the node's, by the state before the effects; null in general.</summary>
    public virtual RespValue? Corrects(byte[][] command, RespValue reply, Author author) => null;

    /// <summary>The node answered with an error: for what it did all the same.</summary>
    public virtual void Fail(byte[][] command, Author author)
    {
    }

    /// <summary>Writes the effects of the executed command by the author. Replies are whole RESP2 replies.</summary>
    public abstract void Derive(WriteOutcome outcome, Author author);
}

/// <summary>Describes a command with a large value that can run without access to the replica.</summary>
/// <param name="Rule">Derives the effects afterwards.</param>
/// <param name="CreateValue">Builds the value, which may be slow. It returns the array that the effect will hold.</param>
internal sealed record LargeCommand(WriteRule Rule, Func<byte[]> CreateValue);

/// <summary>A command that was executed, and what the node said, all in RESP2.</summary>
/// <param name="Command">The arguments, the name first.</param>
/// <param name="Reply">The reply to the command.</param>
/// <param name="Before">The replies to <see cref="WriteRule.Before"/>.</param>
/// <param name="After">The replies to <see cref="WriteRule.After"/>.</param>
internal readonly record struct WriteOutcome(byte[][] Command, RespValue Reply, RespValue[] Before, RespValue[] After)
{
    public byte[] Key => Command[1];

    /// <summary>True for the integer 1: what a conditional write answers when it wrote.</summary>
    public bool IsOne => Reply is { Kind: (byte)':', Bytes: [(byte)'1'] };

    public byte[] Arg(int index) => Command[index];

    public byte[][] From(int index) => Command[index..];
}
