using DemoApp.Auth;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Room.Desk;

/// <summary>Lets a presenter answer the questions and send the experiment's requests outside a talk.</summary>
internal static class DeskEndpoints
{
    public static void MapDesk(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/v1/desk").WithTags("Desk").RequireAuthorization(Presenter.Policy)
            .ProducesProblem(401).ProducesProblem(403);
        api.MapGet("/", Read).WithSummary("Returns the question or the experiment that the guide offers outside a talk.");
        api.MapPost("/predictions/{id}", TakeAnswer).ProducesProblem(400).ProducesProblem(404).ProducesProblem(409)
            .WithSummary("Answers the desk's open question. The last answer counts.");
        api.MapPost("/slides/{slide}", SendAsync).ProducesProblem(404).ProducesProblem(409)
            .WithSummary("Sends the requests of an experiment that fits, and answers when they have ended. They only read.");
    }

    private static Ok<DeskView> Read(HttpContext http, DeskObserver observer)
    {
        http.Response.Headers.CacheControl = "no-store";
        observer.Refresh();
        return TypedResults.Ok(observer.Describe());
    }

    private static Ok<DeskView> TakeAnswer(string id, AnswerRequest body, DeskService desk, DeskObserver observer)
    {
        var (question, answer) = AttendeeAnswers.Parse(id, body.Answer);
        observer.Refresh();
        if (!desk.TryAnswer(question, answer))
        {
            throw new BadHttpRequestException("This question is not open, so your answer does not count.", 409);
        }
        return TypedResults.Ok(observer.Describe());
    }

    private static async Task<Ok<DeskView>> SendAsync(
        string slide, DeskService desk, DeskObserver observer, ExperimentFollower follower, CancellationToken ct)
    {
        if (ExperimentSlide.Find(slide) is not { Desk: not null } experiment)
        {
            var known = ExperimentSlide.InOrder.Where(row => row.Desk is not null).Select(row => row.Id);
            throw new BadHttpRequestException($"There is no such experiment. Use one of {string.Join(", ", known)}.", 404);
        }

        observer.Refresh();
        var trial = await follower.FindDeskTrialAsync(experiment, ct);
        if (trial is null || desk.Send(trial) is not { } sending)
        {
            throw new BadHttpRequestException("This experiment does not fit the outage as it is now, so no request was sent.", 409);
        }
        await sending.WaitAsync(ct);
        return TypedResults.Ok(observer.Describe());
    }
}
