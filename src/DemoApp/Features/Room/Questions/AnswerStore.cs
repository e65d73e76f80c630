using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Room.Questions;

internal enum AnswerOutcome { Counted, Closed, Full }

/// <summary>
/// Holds each attendee's last answer to one question, in memory, because testdb is down. Replicas merge their stores, and the later answer
/// wins. So an answer outlives the replica that took it.
/// </summary>
/// <param name="openedAt">The <see cref="Prediction.OpenedAt"/> of that question.</param>
internal sealed class AnswerStore(Question question, DateTimeOffset openedAt)
{
    /// <summary>This many fit into a replica's ConfigMap beside the rest of its record.</summary>
    public const int MaxAttendees = 20_000;

    private readonly Lock gate = new();
    private readonly Dictionary<string, Choice> choices = [];
    private readonly Dictionary<string, int> counts = question.Answers.ToDictionary(answer => answer.Id, _ => 0);
    private AnswerShare? cachedShare;
    private bool isClosed;

    public DateTimeOffset OpenedAt => openedAt;

    /// <summary>How many have chosen each answer, zeros included.</summary>
    public ImmutableDictionary<string, int> Counts
    {
        get
        {
            lock (gate)
            {
                return [.. counts];
            }
        }
    }

    /// <summary>It stays the same object until an answer changes, so a replica can tell that it has news.</summary>
    public AnswerShare Share
    {
        get
        {
            lock (gate)
            {
                return cachedShare ??= new(openedAt, choices.GroupBy(choice => choice.Value.Answer).ToDictionary(
                    alike => alike.Key, alike => alike.ToDictionary(choice => choice.Key, choice => choice.Value.Milliseconds)));
            }
        }
    }

    /// <summary>Refuses further answers, so that a later count has all that were accepted. Other replicas' answers still merge.</summary>
    public void Close()
    {
        lock (gate)
        {
            isClosed = true;
        }
    }

    /// <param name="attendee">The attendee's key.</param>
    public AnswerOutcome Add(string attendee, Answer answer, DateTimeOffset at)
    {
        lock (gate)
        {
            if (isClosed)
            {
                return AnswerOutcome.Closed;
            }

            // It must replace the attendee's earlier answer, even if that has come from a replica whose clock is ahead.
            var milliseconds = Math.Max((long)(at - openedAt).TotalMilliseconds, choices.GetValueOrDefault(attendee).Milliseconds + 1);
            return TrySetLocked(attendee, new(answer.Id, milliseconds)) ? AnswerOutcome.Counted : AnswerOutcome.Full;
        }
    }

    /// <summary>Returns the attendee's answer that is counted, or null.</summary>
    public Answer? Find(string attendee)
    {
        lock (gate)
        {
            return question.FindAnswer(choices.GetValueOrDefault(attendee).Answer);
        }
    }

    /// <summary>Adds an answer that was given before a restart, unless the attendee has another.</summary>
    public void Restore(string attendee, Answer answer)
    {
        lock (gate)
        {
            if (!isClosed && !choices.ContainsKey(attendee))
            {
                TrySetLocked(attendee, new(answer.Id, Milliseconds: 0));
            }
        }
    }

    /// <summary>Adds another replica's answers, if they are to this question.</summary>
    public void Merge(AnswerShare share)
    {
        var offered =
            from answer in question.Answers
            where share.OpenedAt == openedAt
            from attendee in share.Answers.GetValueOrDefault(answer.Id) ?? []
            select (attendee.Key, Choice: new Choice(answer.Id, attendee.Value));
        lock (gate)
        {
            foreach (var (attendee, choice) in offered)
            {
                if (!choices.TryGetValue(attendee, out var known) || choice.IsLaterThan(known))
                {
                    TrySetLocked(attendee, choice);
                }
            }
        }
    }

    private bool TrySetLocked(string attendee, Choice choice)
    {
        if (choices.TryGetValue(attendee, out var earlier))
        {
            counts[earlier.Answer]--;
        }
        else if (choices.Count >= MaxAttendees)
        {
            return false;
        }

        choices[attendee] = choice;
        counts[choice.Answer]++;
        cachedShare = null;
        return true;
    }

    /// <param name="Milliseconds">The time from the opening of the question.</param>
    private readonly record struct Choice(string Answer, long Milliseconds)
    {
        /// <summary>The answer's id breaks a tie, so that all replicas keep the same one.</summary>
        public bool IsLaterThan(Choice other) =>
            Milliseconds == other.Milliseconds ? string.CompareOrdinal(Answer, other.Answer) > 0 : Milliseconds > other.Milliseconds;
    }
}
