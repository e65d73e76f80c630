using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;

namespace DemoApp.EndToEnd.Running;

/// <summary>The presenter's operations, as a script calls them.</summary>
internal static class OperationCalls
{
    public const string Address = "/api/v1/operations";

    /// <param name="body">JSON of the request.</param>
    /// <param name="query">For example <c>?validateOnly=true</c>, or <c>/stop</c>.</param>
    /// <param name="key">The Idempotency-Key; null: none.</param>
    public static async Task<(HttpStatusCode Status, JsonNode Body, Uri? Location)> AskAsync(
        this DemoProgram program, string body, string query = "", HttpMethod? method = null, string? key = null)
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Post, Address + query) { Content = new StringContent(
            body, Encoding.UTF8, "application/json") };
        if (key is not null)
        {
            request.Headers.Add("Idempotency-Key", key);
        }
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", DemoProgram.Passcode);
        using var answer = await program.Http.SendAsync(request);
        return (answer.StatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync())!, answer.Headers.Location);
    }

    /// <summary>
    /// Starts an operation, which must be accepted. Three refusals are retried: they follow from a probe or a call to the API server
    /// that timed out, as any may on a busy machine.
    /// </summary>
    /// <returns>Its id.</returns>
    public static async Task<string> BeginAsync(this DemoProgram program, string body, string query = "", string? key = null)
    {
        var begun = await Until.SeenAsync(
            $"{body} to be accepted", () => program.AskAsync(body, query, key: key),
            answer => $"{answer.Body["title"]}" is not ("Cluster not reachable" or "Home cluster not reachable" or "Last healthy cluster"));
        return begun.Status == HttpStatusCode.Accepted
            ? begun.Body.Id()
            : throw new InvalidOperationException($"{body} {query}: {(int)begun.Status} {begun.Body}");
    }

    /// <summary>Lifts the emergency stop. A 503 says that the API server was too slow, and that the stop still holds.</summary>
    public static Task LiftStopAsync(this DemoProgram program) => Until.SeenAsync(
        "the stop to be lifted", () => program.AskAsync("", "/stop", HttpMethod.Delete),
        answer => answer.Status != HttpStatusCode.ServiceUnavailable);

    /// <summary>Starts an operation and follows it to its end, which must be a good one.</summary>
    /// <returns>The statuses of its steps, by their names.</returns>
    public static async Task<Dictionary<string, string>> DoAsync(this DemoProgram program, string body)
    {
        var id = await program.BeginAsync(body);
        var ended = await Until.SeenAsync(
            $"the end of {body}", () => program.Http.GetStringAsync($"{Address}/{id}"), view => JsonNode.Parse(view)!.Status() != "running");
        var operation = JsonNode.Parse(ended)!;
        return operation["status"]!.GetValue<string>() == "succeeded"
            ? operation["steps"]!.AsArray().ToDictionary(
                step => step!["name"]!.GetValue<string>(), step => step!["status"]!.GetValue<string>())
            : throw new InvalidOperationException($"{body}: {ended}");
    }
}
