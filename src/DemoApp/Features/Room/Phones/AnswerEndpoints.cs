using System.Text.Json.Serialization;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Redis;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Room.Phones;

/// <summary>Takes an attendee's answer as JSON or from the page's form, without asking Redis.</summary>
internal static class AnswerEndpoints
{
    private const string Route = "/api/v1/predictions/{id}";

    public static void MapAnswers(this IEndpointRouteBuilder app)
    {
        app.MapPost(Route, TakeJson).RequireSameOrigin().WithTags("Shop")
            .ProducesProblem(400).ProducesProblem(404).ProducesProblem(409).ProducesProblem(429)
            .WithSummary("Answers an open question of GET /api/v1/audience. The shop's cookie identifies the caller.")
            .WithDescription("The caller's last answer counts. A form with the field answer works too, and gets 303 to the shop.");
        // Routing chooses between the two by the content type, and by their order if there is none.
        app.MapPost(Route, TakeForm).WithOrder(1).RequireSameOrigin().DisableAntiforgery().ExcludeFromDescription()
            .Accepts<AnswerRequest>("application/x-www-form-urlencoded", "multipart/form-data");
    }

    private static NoContent TakeJson(string id, AnswerRequest body, HttpContext http, AttendeeAnswers answers)
    {
        answers.Take(http, id, body.Answer);
        return TypedResults.NoContent();
    }

    private static void TakeForm(string id, HttpContext http, AttendeeAnswers answers, TestdbSites sites)
    {
        try
        {
            answers.Take(http, id, http.Request.Form["answer"]);
            LateAnswerCookie.Delete(http);
        }
        catch (BadHttpRequestException late)
            when (late.StatusCode == StatusCodes.Status409Conflict && FailureWriter.WantsHtml(http.Request))
        {
            // The page of a 409 would look like the outage.
            LateAnswerCookie.Give(http);
        }
        RoomCardForm.RedirectToShop(http, sites);
    }
}

/// <param name="Answer">The id of one of the question's answers.</param>
internal sealed record AnswerRequest([property: JsonRequired] string Answer);
