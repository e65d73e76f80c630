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
    private readonly Lock gate = new();

    /// <summary>The answers' ids, timed from the opening of the question.</summary>
    private readonly LastValues<string> choices = new(string.CompareOrdinal);
    private AnswerShare? cachedShare;
    private bool isClosed;

    public DateTimeOffset OpenedAt => openedAt;

    /// <summary>How many have chosen each answer, zeros included.</summary>
    public ImmutableDictionary<string, int> Counts
    {
        get
        {
            var chosen = Share.Answers;
            return question.Answers.ToImmutableDictionary(answer => answer.Id, answer => chosen.GetValueOrDefault(answer.Id)?.Count ?? 0);
        }
    }

    /// <summary>It stays the same object until an answer changes, so a replica can tell that it has news.</summary>
    public AnswerShare Share
    {
        get
        {
            lock (gate)
            {
                return cachedShare ??= new(openedAt, choices.ByAttendee.GroupBy(choice => choice.Value.Value).ToDictionary(
                    alike => alike.Key, alike => alike.ToDictionary(choice => choice.Key, choice => choice.Value.At)));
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
            var milliseconds = Math.Max((long)(at - openedAt).TotalMilliseconds, choices.ByAttendee.GetValueOrDefault(attendee).At + 1);
            return TrySetLocked(attendee, answer, milliseconds) ? AnswerOutcome.Counted : AnswerOutcome.Full;
        }
    }

    /// <summary>Returns the attendee's answer that is counted, or null.</summary>
    public Answer? Find(string attendee)
    {
        lock (gate)
        {
            return question.FindAnswer(choices.ByAttendee.GetValueOrDefault(attendee).Value);
        }
    }

    /// <summary>Adds an answer that was given before a restart, unless the attendee has another.</summary>
    public void Restore(string attendee, Answer answer)
    {
        lock (gate)
        {
            if (!isClosed && !choices.ByAttendee.ContainsKey(attendee))
            {
                TrySetLocked(attendee, answer, milliseconds: 0);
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
            select (attendee.Key, answer, attendee.Value);
        lock (gate)
        {
            foreach (var (attendee, answer, milliseconds) in offered)
            {
                TrySetLocked(attendee, answer, milliseconds);
            }
        }
    }

    private bool TrySetLocked(string attendee, Answer answer, long milliseconds)
    {
        var isNews = choices.TrySet(attendee, answer.Id, milliseconds);
        if (isNews)
        {
            cachedShare = null;
        }
        return isNews;
    }
}
