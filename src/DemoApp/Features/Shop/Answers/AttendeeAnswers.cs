using DemoApp.Features.Audience;
using DemoApp.Features.Predictions;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Shop.Answers;

/// <summary>Takes an attendee's answer, and words what their page says about the room's question.</summary>
internal sealed class AttendeeAnswers(RoomPredictions room, AttendeeWrites writes, AttendeeRoster roster, TimeProvider time)
{
    /// <exception cref="BadHttpRequestException">The answer does not count. The message says why.</exception>
    public void Take(HttpContext http, string questionId, string? answerId)
    {
        var question = Question.Find(questionId)
            ?? throw Refuse(404, $"There is no such question. Use one of {string.Join(", ", Question.InOrder.Select(known => known.Id))}.");
        var answer = question.FindAnswer(answerId)
            ?? throw Refuse(400, $"There is no such answer. Use one of {string.Join(", ", question.Answers.Select(known => known.Id))}.");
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

    /// <returns>Null if the page shows no question.</returns>
    public AttendeeQuestion? Describe(HttpContext http)
    {
        if (room.Shown is not { } shown)
        {
            return null;
        }

        var question = Question.Find(shown.Id)!;
        var own = AnswerCookie.Read(http.Request, question, shown);
        if (own is not null && shown.State == PredictionState.Open)
        {
            Restore(http, shown, own);
        }
        // The console and the stage ask the question themselves.
        if (http.Request.IsFramed())
        {
            return null;
        }
        return new(RoomPredictions.VersionOf(shown), question.Id, question.Text)
        {
            Buttons = shown.State == PredictionState.Open ? [.. question.Answers.Select(ToButton)] : [],
            Predicted = own?.Text,
            Company = own is null ? "" : DescribeCompany(shown.Counts?.GetValueOrDefault(own.Id) - 1),
            Result = shown.Result,
        };

        AnswerButton ToButton(Answer answer) => new(answer.Id, answer.Text, IsChosen: answer == own);
    }

    private static string DescribeCompany(int? others) => others switch
    {
        1 => ", like one other",
        > 1 => $", like {others} others",
        _ => "",
    };

    private static BadHttpRequestException Refuse(int status, string why) => new(why, status);

    /// <summary>It counts only for an attendee whom a page view has admitted, so the quota applies here too.</summary>
    private void Restore(HttpContext http, Prediction open, Answer own)
    {
        if (CartCookie.Read(http.Request) is { } id && roster.Find(id) is { } attendee)
        {
            room.FindAnswers(open)?.Restore(attendee.Key, own);
        }
    }
}
