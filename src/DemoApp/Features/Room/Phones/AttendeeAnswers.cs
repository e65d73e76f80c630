using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Room.Phones;

/// <summary>Takes an attendee's answer, and words what their page says about the room's question.</summary>
internal sealed class AttendeeAnswers(RoomPredictions room, AttendeeWrites writes, AttendeeRoster roster, TimeProvider time)
{
    /// <exception cref="BadHttpRequestException">There is no such question or answer.</exception>
    public static (Question Question, Answer Answer) Parse(string questionId, string? answerId)
    {
        var question = Question.Find(questionId)
            ?? throw Refuse(404, $"There is no such question. Use one of {string.Join(", ", Question.InOrder.Select(known => known.Id))}.");
        var answer = question.FindAnswer(answerId)
            ?? throw Refuse(400, $"There is no such answer. Use one of {string.Join(", ", question.Answers.Select(known => known.Id))}.");
        return (question, answer);
    }

    /// <exception cref="BadHttpRequestException">The answer does not count. The message says why.</exception>
    public void Take(HttpContext http, string questionId, string? answerId)
    {
        var (question, answer) = Parse(questionId, answerId);
        var id = CartCookie.Read(http.Request)
            ?? throw Refuse(400, "An answer needs the cookie named cart. Allow cookies, open the shop, and answer again.");
        var open = room.Current.FirstOrDefault(asked => asked.Id == question.Id && asked.State == PredictionState.Open);
        var outcome = open is null ? null : room.FindAnswers(open)?.Add(writes.Admit(http, id).Key, answer, time.GetUtcNow());
        if (outcome == AnswerOutcome.Full)
        {
            throw Refuse(429, "The question has as many answers as DemoApp can count.");
        }
        if (outcome != AnswerOutcome.Counted)
        {
            throw Refuse(409, "This question is not open, so your answer does not count.");
        }
        AnswerCookie.Give(http, open!, answer);
    }

    /// <summary>Counts an answer from before a restart again. The quota applies, so a page view must have admitted the caller.</summary>
    public void Restore(HttpContext http)
    {
        foreach (var open in room.Current.Where(asked => asked.State == PredictionState.Open))
        {
            if (AnswerCookie.Read(http.Request, Question.Find(open.Id)!, open) is { } own
                && CartCookie.Read(http.Request) is { } id && roster.Find(id) is { } attendee)
            {
                room.FindAnswers(open)?.Restore(attendee.Key, own);
            }
        }
    }

    /// <summary>
    /// Returns the caller's answer that is counted, or null. The cookie misses an answer whose reply was lost, so it only stands in for a
    /// replica that knows none.
    /// </summary>
    public Answer? FindOwn(HttpRequest request, Prediction prediction)
    {
        var counted = CartCookie.Read(request) is { } id ? room.FindAnswers(prediction)?.Find(AudienceView.Hash(id)) : null;
        return counted ?? AnswerCookie.Read(request, Question.Find(prediction.Id)!, prediction);
    }

    public CardContent Describe(HttpContext http, Prediction shown)
    {
        var question = Question.Find(shown.Id)!;
        var own = FindOwn(http.Request, shown);
        if (shown.State == PredictionState.Open)
        {
            var buttons = question.Answers.Select(answer => new AnswerButton(answer.Id, answer.Text, IsChosen: answer == own));
            return new QuestionCard(question.Id, question.Text, [.. buttons]);
        }

        // Only the cookie outlasts a restart, and it has missed this answer if the reply was lost.
        if (own is not null && own != AnswerCookie.Read(http.Request, question, shown))
        {
            AnswerCookie.Give(http, shown, own);
        }

        var company = own is null ? "" : DescribeCompany(shown.Counts?.GetValueOrDefault(own.Id) - 1);
        return new ResultCard(question.Text, own?.Text, company, shown.Result);
    }

    private static string DescribeCompany(int? others) => others switch
    {
        1 => ", like one other",
        > 1 => $", like {others} others",
        _ => "",
    };

    private static BadHttpRequestException Refuse(int status, string why) => new(why, status);
}
