using System.Runtime.InteropServices;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>The commands that the node runs in one go, and then the effects they had.</summary>
internal sealed class Round(Author author, ILogger logger)
{
    private static readonly byte[] Multi = "*1\r\n$5\r\nMULTI\r\n"u8.ToArray();
    private static readonly byte[] Exec = "*1\r\n$4\r\nEXEC\r\n"u8.ToArray();

    private readonly PinnedBuffer requests = new();
    private readonly StepReplyDispatcher taking = new(author, logger);
    private readonly List<Step> steps = [];

    /// <summary>Of each step, the first it names.</summary>
    private readonly List<byte[]> keys = [];

    /// <summary>What runs meanwhile is one transaction: its effects are taken together, after the last.</summary>
    public bool IsOneTransaction { get; set; }

    public void Add(Step step)
    {
        steps.Add(step);
        keys.Add(step.Command.Args is [_, var key, ..] ? key : []);
        if (step.Refusal is null)
        {
            WriteAll(step.Before);
            RespWriter.WriteCommand(requests, step.Command.Args);
            WriteAll(step.After);
        }
    }

    public void BeginTransaction(WriteJob job)
    {
        requests.Append(Multi);
        steps.Add(new Step(job, default, [], [], null, IsTransaction: true));
        keys.Add([]);
    }

    public void EndTransaction() => requests.Append(Exec);

    /// <summary>Has the node run what was prepared.</summary>
    /// <param name="session">Of the form that the replies are to have.</param>
    public void Execute(GarnetSession session)
    {
        try
        {
            if (session.Run(requests.Span) != requests.Length || session.Replies.Ended)
            {
                throw new InvalidDataException("The node did not take a command.");
            }
        }
        finally
        {
            requests.Clear();
        }
    }

    /// <summary>Goes over the replies.</summary>
    /// <param name="session">That has them.</param>
    /// <param name="log">Gets the effects; those of one command, or of one transaction, stay together.</param>
    public void Derive(GarnetSession session, LogBuilder log)
    {
        try
        {
            author.Replica.Clock.Hold();
            var now = author.Replica.Clock.Now;
            var replies = new Replies(session.Replies.Span);
            for (var i = 0; i < steps.Count; i++)
            {
                author.Replica.Prefetch(CollectionsMarshal.AsSpan(keys), i);
                i = taking.Dispatch(steps, i, ref replies);
                Take(log, now);
            }

            Take(log, now);
            author.Show();
        }
        finally
        {
            author.Replica.Clock.Release();
            session.Replies.Clear();
            steps.Clear();
            keys.Clear();
        }
    }

    private void Take(LogBuilder log, long now)
    {
        if (IsOneTransaction)
        {
            return;
        }

        log.Add(LogRecordKind.Own, author.Written(), now);
        author.Forget();
    }

    private void WriteAll(IReadOnlyList<byte[][]> questions)
    {
        for (var i = 0; i < questions.Count; i++)
        {
            RespWriter.WriteCommand(requests, questions[i]);
        }
    }
}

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
