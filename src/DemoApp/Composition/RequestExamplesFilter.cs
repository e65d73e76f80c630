using System.Text.Json;
using DemoApp.Features.Operations.Api;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Desk;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Stage;
using DemoApp.Features.Talk.Api;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Redis;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace DemoApp.Composition;

/// <summary>
/// Gives "Try it out" in Swagger UI values that DemoApp accepts, in place of "string" and 0. Operations and carts have several examples
/// each, which come from their own filters.
/// </summary>
internal sealed class RequestExamplesFilter(TestdbOptions testdb) : IOperationFilter
{
    private static readonly Type[] QuestionEndpoints = [typeof(AnswerEndpoints), typeof(DeskEndpoints)];

    private string Cluster => testdb.Sites[0].Name;

    private object[] Bodies =>
    [
        new AnswerRequest(Question.Works),
        new LessonBody(Cluster),
        new Finding(Cluster, Cause: "All database pods were deleted.", Kind: "break", By: "Team 1", Device: "laptop-1"),
        new OperationStopRequest(Reason: "wrong cluster"),
        new Refresh(Seconds: 5),
        new StageReport(Phones: true, Width: 1920, Height: 1080),
    ];

    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        var call = context.ApiDescription;
        foreach (var parameter in operation.Parameters?.OfType<OpenApiParameter>() ?? [])
        {
            if (parameter is { In: ParameterLocation.Path, Name: "cluster" or "site" })
            {
                parameter.Example = Cluster;
            }
            else if (parameter.Name == "id" && context.MethodInfo?.DeclaringType == typeof(LessonEndpoints))
            {
                parameter.Example = LessonScript.All[0].Id;
            }
            else if (parameter.Name == "id" && context.MethodInfo?.DeclaringType is { } type && QuestionEndpoints.Contains(type))
            {
                parameter.Example = Question.Pods.Id;
            }
            else if (parameter.Name == "slide" && context.MethodInfo?.DeclaringType == typeof(DeskEndpoints))
            {
                parameter.Example = ExperimentSlide.Timeout.Id;
            }
        }

        var example = Bodies.FirstOrDefault(body => call.ParameterDescriptions.Any(parameter => parameter.Type == body.GetType()));
        if (example is not null && operation.RequestBody?.Content?["application/json"] is OpenApiMediaType json)
        {
            json.Example = JsonSerializer.SerializeToNode(example, JsonSerializerOptions.Web);
        }
    }
}
