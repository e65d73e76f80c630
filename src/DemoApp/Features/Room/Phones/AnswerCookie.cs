using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Shop;

namespace DemoApp.Features.Room.Phones;

/// <summary>Lets every replica show attendees their own answer at once, and lets a process that has restarted count it again.</summary>
internal static class AnswerCookie
{
    private const string Name = "answer";
    private static readonly TimeSpan Life = TimeSpan.FromDays(1);

    /// <returns>Null if the browser has no answer to this asking of the question.</returns>
    public static Answer? Read(HttpRequest request, Question question, Prediction prediction)
    {
        var value = CookieText.Find(request, Name).ToString();
        return question.Answers.FirstOrDefault(answer => value == Format(prediction, answer));
    }

    public static void Give(HttpContext context, Prediction prediction, Answer answer) =>
        CookieText.Give(context, Name, Format(prediction, answer), Life);

    private static string Format(Prediction prediction, Answer answer) => $"{prediction.OpenedAt.ToUnixTimeMilliseconds()}.{answer.Id}";
}
