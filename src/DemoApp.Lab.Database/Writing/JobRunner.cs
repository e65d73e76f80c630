using System.Buffers;
using System.Runtime.InteropServices;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Nodes;
using DemoApp.Lab.Database.Scripts;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Puts the writes of many connections together to rounds, as large as their order allows.</summary>
internal sealed class JobRunner
{
    private readonly Author author;
    private readonly GarnetSession session2;
    private readonly GarnetSession session3;
    private readonly Action flushView;
    private readonly GarnetNode node;
    private readonly Round round;
    private readonly ScriptRunner scripts;

    /// <summary>Takes the replies to what a script or a rule asks for.</summary>
    private readonly WriteJob asked = new();
    private GarnetSession session;

    /// <param name="author">Of the replica that the node shows.</param>
    /// <param name="node">Where the commands run.</param>
    /// <param name="flushView">Sends what the author has written to its view.</param>
    /// <param name="scripts">Those that clients have sent.</param>
    /// <param name="logger">For rules that fail.</param>
    public JobRunner(Author author, GarnetNode node, Action flushView, ScriptStore scripts, ILogger logger)
    {
        this.scripts = new ScriptRunner(scripts);
        (this.author, this.flushView, this.node) = (author, flushView, node);
        Limits = new WriteLimits(author.Replica);
        round = new Round(author, logger);
        (session2, session3) = (node.Open(protocol: 2), node.Open(protocol: 3));
        session = session2;
    }

    public WriteLimits Limits { get; }

    public void Run(IReadOnlyList<WriteJob> jobs, LogBuilder log)
    {
        for (var i = 0; i < jobs.Count; i++)
        {
            var job = jobs[i];
            Limits.Expect(job.Bytes);
            var form = job.Protocol == 3 ? session3 : session2;
            if (form != session || job.Watched.Count > 0)
            {
                // What a transaction watches must be compared after the jobs before it have been derived.
                RunPrepared(log);
                session = form;
            }

            if (job.Watched.Exists(watched => author.Replica.VersionOf(watched.Key) != watched.Version))
            {
                job.Replies.Append(job.Protocol == 3 ? "_\r\n"u8 : "*-1\r\n"u8);
            }
            else if (job.IsTransaction && Limits.GetRefusal(job.Commands) is { } refusal)
            {
                RespWriter.WriteError(job.Replies, refusal);
            }
            else if (job.IsTransaction)
            {
                Transact(job, log);
            }
            else
            {
                PreparePipeline(job, log);
            }
        }

        RunPrepared(log);
    }

    /// <summary>Takes over what the node has run.</summary>
    public void Derive(Round done, GarnetSession by, LogBuilder log)
    {
        done.Derive(by, log);
        Limits.ResetEstimates();
        flushView();
    }

    private void PreparePipeline(WriteJob job, LogBuilder log)
    {
        for (var rest = CollectionsMarshal.AsSpan(job.Commands); !rest.IsEmpty;)
        {
            var count = Limits.HasCapacity ? QueueCommands.CountMergeable(rest) : 1;
            if (count > 1)
            {
                round.Add(new Step(job, QueueCommands.Merge(rest[..count]), [], [], null) { Merged = count });
            }
            else
            {
                Prepare(job, rest[0], log);
            }

            rest = rest[count..];
        }
    }

    /// <summary>
    /// The node runs a transaction in one go, so that nobody reads what is between. One with commands that the state answers, a scan or a script
    /// cannot be: readers are kept waiting.
    /// </summary>
    private void Transact(WriteJob job, LogBuilder log)
    {
        if (job.Commands.Exists(command =>
            command.Info is { Kind: CommandKind.Script } or { RunsInResp2: true } or { ScansKeys: true }
            || command.Info.Rule?.Waits(command.Args, author.Replica) == true))
        {
            RunPrepared(log);
            RespWriter.WriteArrayHeader(job.Replies, job.Commands.Count);
            node.Hold();
            round.IsOneTransaction = true;
            foreach (var command in job.Commands)
            {
                Prepare(job, command, log, isAllowed: true);
                RunPrepared(log);
            }

            round.IsOneTransaction = false;
            RunPrepared(log);
            node.Release();
            return;
        }

        round.BeginTransaction(job);
        foreach (var command in job.Commands)
        {
            Prepare(job, command, log, isAllowed: true);
        }

        round.EndTransaction();
    }

    /// <param name="job">Whose command it is.</param>
    /// <param name="command">What is to be done.</param>
    /// <param name="log">Gets what is derived before it.</param>
    /// <param name="isAllowed">The limits were looked at.</param>
    private void Prepare(WriteJob job, WriteCommand command, LogBuilder log, bool isAllowed = false)
    {
        var rule = command.Info.Rule;
        if (rule is null && command.Info.Kind is CommandKind.Script)
        {
            RunScript(job, command, log);
            return;
        }

        if ((command.Info.Refuses(command.Args) ?? (isAllowed ? null : Limits.GetRefusal(command.Info, command.Args))) is { } refusal)
        {
            round.Add(new Step(job, command, [], [], refusal));
            return;
        }

        if (rule?.Waits(command.Args, author.Replica) == true && Answers(job, command, rule, log))
        {
            return;
        }

        var step = new Step(job, command, rule?.Before(command.Args) ?? [], rule?.After(command.Args) ?? [], null);
        if (command.Info.RunsInResp2)
        {
            RunPrepared(log);
            round.Add(step);
            round.Execute(session2);
            Derive(round, session2, log);
            return;
        }

        round.Add(step);
    }

    /// <summary>Executes the command on the state, if it can be.</summary>
    private bool Answers(WriteJob job, WriteCommand command, WriteRule rule, LogBuilder log)
    {
        RunPrepared(log);
        if (rule.Search(command.Args) is { } search && Ask(new(CommandTable.Find(search[0]), search), job.Protocol, log) is not { Items: [] })
        {
            return false;
        }

        // A key that is made as a whole takes the node many commands.
        var holds = rule is { NodeKnows: false, OnlyReads: false } && node.Held is null;
        if (holds)
        {
            node.Hold();
        }

        var answer = rule.Answer(command.Args, author);
        if (answer is not null)
        {
            RespWriter.WriteValue(job.Replies, answer, job.Protocol);
            // The next to come finds the node as the state is.
            RunPrepared(log);
        }

        if (holds)
        {
            node.Release();
        }

        return answer is not null;
    }

    /// <summary>What the script writes is one step: its effects stay together, and no other write comes between them.</summary>
    private void RunScript(WriteJob job, WriteCommand command, LogBuilder log)
    {
        RunPrepared(log);
        var (form, isPart) = (session, round.IsOneTransaction);
        round.IsOneTransaction = true;
        scripts.Answer(job, command.Args, (inner, protocol) => Ask(inner, protocol, log));
        (session, round.IsOneTransaction) = (form, isPart);
        RunPrepared(log);
        if (!isPart)
        {
            node.Release();
        }
    }

    private RespValue Ask(WriteCommand command, int protocol, LogBuilder log)
    {
        if (command.Info.Rule is { OnlyReads: false })
        {
            // Nobody is to read between the first thing that the script writes and the last.
            node.Hold();
        }

        session = protocol == 3 ? session3 : session2;
        asked.Protocol = protocol;
        Limits.Expect(command.Args.Sum(word => (long)word.Length));
        Prepare(asked, command, log);
        RunPrepared(log);
        var at = 0;
        var reply = RespReader.TryRead(asked.Replies.Span, ref at, out var read) ? read : throw new InvalidDataException("The node owes a reply.");
        asked.Replies.Clear();
        // Scripts compare errors with redis-server's, which has no full stop there.
        return reply is { IsError: true, Bytes: [.. var error, (byte)'.'] } ? reply with { Bytes = error } : reply;
    }

    private void RunPrepared(LogBuilder log)
    {
        round.Execute(session);
        Derive(round, session, log);
    }
}
