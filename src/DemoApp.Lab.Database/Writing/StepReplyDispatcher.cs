using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Passes each of Garnet's replies to its job, and to the rule that derives the command's effects.</summary>
internal sealed partial class StepReplyDispatcher(Author author, ILogger logger)
{
    /// <returns>The index of the last step consumed; a transaction consumes several.</returns>
    public int Dispatch(List<Step> steps, int at, ref Replies replies)
    {
        if (steps[at].IsTransaction)
        {
            return DispatchTransaction(steps, at, ref replies);
        }

        DispatchCommand(steps[at], ref replies);
        return at;
    }

    private int DispatchTransaction(List<Step> steps, int at, ref Replies replies)
    {
        var job = steps[at].Job;
        var last = at + job.Commands.Count;
        replies.Next();
        var refused = default(ReadOnlySpan<byte>);
        for (var i = at + 1; i <= last; i++)
        {
            for (var n = steps[i].Refusal is null ? steps[i].Questions : -1; n >= 0; n--)
            {
                if (replies.Next(out var queued).IsError)
                {
                    refused = queued;
                }
            }
        }

        if (replies.Enter() < 0)
        {
            replies.Next(out var failed);
            job.Replies.Append(failed.IsEmpty ? refused : failed);
            return last;
        }

        RespWriter.WriteArrayHeader(job.Replies, job.Commands.Count);
        for (var i = at + 1; i <= last; i++)
        {
            DispatchCommand(steps[i], ref replies);
        }

        return last;
    }

    private void DispatchCommand(Step step, ref Replies replies)
    {
        if (step.Refusal is { } refusal)
        {
            RespWriter.WriteError(step.Job.Replies, refusal);
            return;
        }

        if (step.Merged > 1)
        {
            DispatchMerged(step, replies.Next());
            return;
        }

        var before = ReadReplies(step.Before.Count, ref replies);
        var reply = step.Command.Info.Rule?.ReadsReply == false ? replies.Skip(out var bytes) : replies.Next(out bytes);
        var after = ReadReplies(step.After.Count, ref replies);
        if (step.Command.Info.HasOldNulls && step.Job.Protocol == 3)
        {
            RespWriter.WriteValue(step.Job.Replies, reply, protocol: 3);
        }
        else if (step.Command.Info.Rule is not { } rule || reply.IsError)
        {
            step.Job.Replies.Append(bytes);
            step.Command.Info.Rule?.Fail(step.Command.Args, author);
        }
        else
        {
            if (rule.Corrects(step.Command.Args, reply, author) is { } corrected)
            {
                RespWriter.WriteValue(step.Job.Replies, corrected, step.Job.Protocol);
            }
            else
            {
                step.Job.Replies.Append(bytes);
            }

            Derive(rule, new WriteOutcome(step.Command.Args, reply, before, after));
        }
    }

    private void DispatchMerged(Step step, RespValue reply)
    {
        QueueCommands.SplitReply(reply, step.Merged, step.Job.Replies, step.Job.Protocol);
        if (!reply.IsError)
        {
            Derive(step.Command.Info.Rule!, new WriteOutcome(step.Command.Args, reply, [], []));
        }
    }

    /// <summary>Logs a failing rule, so that it does not stop the writer. Garnet then holds a change that the replica lacks.</summary>
    private void Derive(WriteRule rule, WriteOutcome outcome)
    {
        try
        {
            rule.Derive(outcome, author);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            Log.RuleFailed(logger, System.Text.Encoding.UTF8.GetString(outcome.Command[0]), e);
        }
    }

    private static RespValue[] ReadReplies(int count, ref Replies replies)
    {
        if (count == 0)
        {
            return [];
        }

        var values = new RespValue[count];
        for (var i = 0; i < count; i++)
        {
            values[i] = replies.Next();
        }

        return values;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "Could not derive the effects of {Command}")]
        public static partial void RuleFailed(ILogger logger, string command, Exception e);
    }
}
