using System.Globalization;
using DemoApp.Features.Audience;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Shop;
using DemoApp.Features.Shop.Carts;

namespace DemoApp.Features.Room.Phones;

/// <summary>
/// Keeps an attendee's own results of the experiment, so that every replica shows them at once, also after a restart. The value is the
/// talk and a field for each slide, such as <c>TALK~f5503.2~f1001.0~r2.8~~r3.1</c>. The room's counts never read it.
/// </summary>
internal static class ExperimentCookie
{
    private const string Name = "experiment";
    private static readonly TimeSpan Life = TimeSpan.FromDays(7);

    /// <summary>The slides of the fields. Phones keep their cookies, so a field stays in its place even when its slide is gone.</summary>
    private static readonly ImmutableArray<ExperimentSlide?> Slides =
    [
        .. ((string[])["defaults", "timeout", "one-connection", "hedging", "reconnect"])
            .Union(ExperimentSlide.InOrder.Select(slide => slide.Id)).Select(ExperimentSlide.Find),
    ];

    /// <summary>Returns the attendee's results in a talk. Its store fills in those whose response has not reached the browser.</summary>
    public static OwnResults Read(HttpRequest request, ResultStore? talk)
    {
        var own = ReadCounted(request, talk);
        var fields = CookieText.Find(request, Name).ToString().Split('~');
        if (fields[0] != talk?.Talk)
        {
            return own;
        }

        foreach (var (slide, field) in Slides.Zip(fields.Skip(1)))
        {
            if (slide is not null && Parse(field) is { } result)
            {
                own = own.With(slide, result);
            }
        }
        return own;
    }

    /// <summary>Returns only those that the room's counts have. A restart forgets them, together with the connections.</summary>
    public static OwnResults ReadCounted(HttpRequest request, ResultStore? talk) =>
        CartCookie.Read(request) is { } id && talk is not null ? talk.FindOwn(AudienceView.Hash(id)) : OwnResults.None;

    public static void Give(HttpContext context, string talk, OwnResults own)
    {
        var fields = Slides.Select(slide => slide is null ? "" : Format(own.Find(slide)));
        CookieText.Give(context, Name, string.Join('~', [talk, .. fields]), Life);
    }

    private static string Format(ExperimentResult? result)
    {
        if (result is null)
        {
            return "";
        }

        var outcome = result.Outcome == ExperimentOutcome.Replied ? 'r' : 'f';
        return string.Create(CultureInfo.InvariantCulture, $"{outcome}{result.WaitedMs:0.0}");
    }

    private static ExperimentResult? Parse(string field)
    {
        if (field is not [('r' or 'f') and var outcome, .. var number]
            || !decimal.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var waitedMs))
        {
            return null;
        }
        return new(outcome == 'r' ? ExperimentOutcome.Replied : ExperimentOutcome.Failed, (double)waitedMs);
    }
}
