using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Shop;

namespace DemoApp.Features.Room.Phones;

/// <summary>
/// Keeps an attendee's own answers, so that every replica shows them at once, also after a restart. A field is the time at which its
/// question was asked and the answer, as in <c>1767268800000.works~1767268900000.some</c>.
/// </summary>
internal static class AnswerCookie
{
    private const string Name = "answer";

    /// <summary>A team's two answers outlast the two of a talk in its lab.</summary>
    private const int MaxAnswers = 4;

    private static readonly TimeSpan Life = TimeSpan.FromDays(7);

    /// <returns>Null if the browser has no answer to this asking of the question.</returns>
    public static Answer? Read(HttpRequest request, Question question, Prediction prediction)
    {
        var fields = ReadFields(request);
        return question.Answers.FirstOrDefault(answer => fields.Contains(PrefixOf(prediction) + answer.Id));
    }

    public static void Give(HttpContext context, Prediction prediction, Answer answer)
    {
        var others = ReadFields(context.Request).Where(field => !field.StartsWith(PrefixOf(prediction), StringComparison.Ordinal));
        var fields = others.Append(PrefixOf(prediction) + answer.Id).TakeLast(MaxAnswers);
        CookieText.Give(context, Name, string.Join('~', fields), Life);
    }

    /// <summary>The fields are sent back, so one that was edited is left out.</summary>
    private static string[] ReadFields(HttpRequest request) => Array.FindAll(
        CookieText.Find(request, Name).ToString().Split('~'),
        field => field.Length is > 0 and < 50 && field.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '.'));

    private static string PrefixOf(Prediction prediction) => $"{prediction.OpenedAt.ToUnixTimeMilliseconds()}.";
}
