using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

public sealed class PreferWaitTests
{
    private const int Long = 3600;

    [Fact]
    public async Task Calls_ThatPreferToWait_AnswerWithWhatHasEnded()
    {
        await using var program = await DemoProgram.StartAsync();
        await program.ReadyToReportAsync();
        var id = await program.BeginAsync(Requests.Break);

        var broken = await CallAsync(program, $"operations/{id}", Long);
        Assert.Equal((200, "succeeded"), (broken.Status, broken.Body.Status()));

        var reportPath = $"reports/{broken.Body["report"]}";
        Task<(int Status, JsonNode Body)>[] reports = [CallAsync(program, "report", Long), CallAsync(program, reportPath, Long)];
        Assert.Equal("running", (await CallAsync(program, reportPath, seconds: 1)).Body.Status());

        var repair = await CallAsync(program, $"operations/{id}/undo", Long, body: "");
        Assert.Equal((202, "repair", "succeeded"), (repair.Status, $"{repair.Body["kind"]}", repair.Body.Status()));
        Assert.Equal(["ended", "ended"], (await Task.WhenAll(reports)).Select(report => report.Body.Status()));

        var reset = await CallAsync(program, "operations", Long, Requests.Reset);
        Assert.Equal((202, "succeeded"), (reset.Status, reset.Body.Status()));

        var lesson = await CallAsync(program, "lessons/lose-one-pod", Long, body: "");
        Assert.Equal(202, lesson.Status);
        Assert.NotNull(lesson.Body["current"]!["finishedAt"]);
    }

    [Fact]
    public async Task Call_ThatWaitsWhileDemoAppStops_GetsTheOperationAsItIs()
    {
        await using var program = await DemoProgram.StartAsync();
        await program.ReadyToReportAsync();

        // A drill runs until somebody solves it.
        var waiting = CallAsync(program, "operations", Long, """{"kind":"drill"}""");
        await Until.SeenAsync(
            "the drill's first step", () => program.AskAsync("", method: HttpMethod.Get),
            list => list.Body.AsArray() is [{ } drill] && drill["steps"]![0]!.Status() == "succeeded");
        Assert.False(waiting.IsCompleted);

        Assert.Equal(0, await program.InterruptAsync());
        var (status, operation) = await waiting;
        Assert.Equal((202, "running"), (status, operation.Status()));
    }

    [Fact]
    public async Task Swagger_DescribesTheHeader_OnTheCallsThatWait()
    {
        await using var program = await DemoProgram.StartAsync();
        var paths = JsonNode.Parse((await program.PageAsync("/swagger/v1/swagger.json")).Body)!["paths"]!.AsObject();

        var waiting =
            from path in paths
            from call in path.Value!.AsObject()
            from parameter in call.Value!["parameters"]?.AsArray() ?? []
            where $"{parameter["name"]} {parameter["in"]}" == "Prefer header"
            select $"{call.Key} {path.Key["/api/v1/".Length..]}";

        Assert.Equal(
            [
                "get operations/{id}", "get report", "get reports/{id}", "get reports/{id}/download", "post lessons/{id}",
                "post operations", "post operations/{id}/undo",
            ],
            waiting.Order(StringComparer.Ordinal));
    }

    /// <param name="body">Null for a GET.</param>
    private static async Task<(int Status, JsonNode Body)> CallAsync(DemoProgram program, string path, int seconds, string? body = null)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, $"/api/v1/{path}");
        request.Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json");
        request.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        request.Headers.Add("Prefer", $"wait={seconds}");
        using var response = await program.Http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        Assert.Equal([$"wait={seconds}"], response.Headers.GetValues("Preference-Applied"));
        return ((int)response.StatusCode, JsonNode.Parse(text)!);
    }
}
