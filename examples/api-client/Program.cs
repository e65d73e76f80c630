// Breaks a cluster, fails over and repairs it, with a client that NSwag generates at its default settings.
// See docs/api-reference.md.
using ApiClient;
using DemoApi;

const string Cluster = "demo-clustera";
// A call answers when its operation has ended, or after this time. HttpClient gives up after 100 seconds.
const string Wait = "wait=60";
var url = Environment.GetEnvironmentVariable("DEMOAPP_URL")?.TrimEnd('/') ?? "http://localhost:8080";
var passcode = Environment.GetEnvironmentVariable("DEMOAPP_PASSCODE");

using var http = new HttpClient();
http.DefaultRequestHeaders.Authorization = new("Bearer", passcode);
var client = new Client(url, http);

using var stop = new CancellationTokenSource();
var feed = Feed.FollowAsync(url, stop.Token);

await RunAsync(new() { Kind = OperationRequestKind.Break, Cluster = Cluster });
var failover = await RunAsync(new() { Kind = OperationRequestKind.Federate, Cluster = Cluster });
await RunAsync(new() { Kind = OperationRequestKind.Repair, Cluster = Cluster });

var undo = await client.PostOperationsUndoPlanAsync(failover.Id);
await RunAsync(undo.Request);

var report = await client.GetReportAsync(format: null, prefer: null);
Console.WriteLine($"report: {url}/report/{report.Id}");

await stop.CancelAsync();
try
{
    await feed;
}
catch (OperationCanceledException)
{
    // The feed has no end of its own.
}

async Task<OperationView> RunAsync(OperationRequest request)
{
    var plan = await client.PostOperationsPlanAsync(request);
    Console.WriteLine($"plan: {string.Join(' ', plan.WillHappen)}");

    var operation = await client.PostOperationsAsync(idempotency_Key: null, prefer: Wait, request);
    while (operation.Status == OperationStatus.Running)
    {
        operation = await client.GetOperationsByIdAsync(operation.Id, prefer: Wait);
    }
    Console.WriteLine($"{operation.Kind}: {operation.Status}. {operation.Result}");
    return operation;
}
