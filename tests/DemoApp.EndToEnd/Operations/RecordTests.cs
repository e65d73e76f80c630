using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>What is kept is a ConfigMap like any other: people write it too, and so do other versions of the program.</summary>
[Collection(Labs.Operations)]
public sealed class RecordTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string NobodysOperation = """
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: demoapp-operation-0123456789ab, labels: { demoapp/record: operation } }
        data:
          origin: '{"request":{"kind":"repair","cluster":"gone"},"marks":{},"routes":{}}'
          operation: '{"id":"0123456789ab","kind":"repair","status":"running","clusters":["gone"],"startedAt":"2026-01-01T00:00:00Z",
            "by":"presenter","steps":[{"name":"gone: rladmin recover all","status":"running"}],"kubectl":""}'
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: demoapp-operation-garbage, labels: { demoapp/record: operation } }
        data: { origin: "{", operation: '{"id":"garbage","steps":null}' }
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: demoapp-operation-mistyped, labels: { demoapp/record: operation } }
        data:
          origin: '{"request":{"kind":"scale","cluster":"demo-clustera","nodes":"five"},"marks":{},"routes":{}}'
          operation: '{"id":"mistyped","kind":"scale","status":"succeeded","clusters":["demo-clustera"],"startedAt":"2026-01-01T00:00:00Z",
            "finishedAt":"2026-01-01T00:00:00Z","by":"presenter","steps":[],"kubectl":""}'
        """;

    [Fact]
    public async Task Operation_ThatNobodyCanGoOnWith_SaysWhereItStopped_AndGarbageIsNone()
    {
        var before = await Lab.OperationIdsAsync();
        var file = Path.Combine(Lab.Folder, "records.yaml");
        // Only the newest operations are kept, and other tests of this lab may have run many.
        var records = NobodysOperation.Replace("2026-01-01T00:00:00Z", $"{TimeProvider.System.GetUtcNow().UtcDateTime:s}Z", StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, records, TestContext.Current.CancellationToken);
        (await Lab.KubectlAsync("-n", "redis", "apply", "-f", file)).Succeeded();

        var ended = await Lab.OperationAsync("0123456789ab", "ended", one => one.Status() != "running");

        Assert.Equal(("failed", "failed"), (ended.Status(), ended["steps"]![0]!.Status()));
        Assert.StartsWith(
            "interrupted by a restart: There is no cluster 'gone'", ended["steps"]![0]!["detail"]!.GetValue<string>(), StringComparison.Ordinal);
        Assert.Equal(["0123456789ab"], (await Lab.OperationIdsAsync()).Except(before));
        Assert.Single(
            Lab.Output.Split('\n'),
            line => line.Contains("demoapp-operation-mistyped; correct or delete it. nodes must be", StringComparison.Ordinal));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await Lab.AskAsync("", "/0123456789ab/undo")).Status);
        (await Lab.KubectlAsync("-n", "redis", "delete", "-f", file, "--ignore-not-found")).Succeeded();
    }

    [Fact]
    public async Task EmergencyStop_ByKubectl_StopsAndIsLiftedTheSameWay()
    {
        (await Lab.KubectlAsync("-n", "redis", "create", "configmap", "demoapp-stop")).Succeeded();
        (await Lab.KubectlAsync("-n", "redis", "label", "configmap", "demoapp-stop", "demoapp/record=stop")).Succeeded();

        var refused = await Until.SeenAsync(
            "the refusal", () => Lab.AskAsync("""{"kind":"federate"}""", "?validateOnly=true"), answer => !answer.Body["allowed"]!.GetValue<bool>());
        Assert.Contains("by kubectl", refused.Body["reasons"]![0]!.GetValue<string>(), StringComparison.Ordinal);

        (await Lab.KubectlAsync("-n", "redis", "delete", "configmap", "demoapp-stop")).Succeeded();
        await Until.SeenAsync(
            "its end", () => Lab.AskAsync("""{"kind":"federate"}""", "?validateOnly=true"), answer => answer.Body["allowed"]!.GetValue<bool>());
        foreach (var reason in new[] { new string('r', 201), "two\\nlines" })
        {
            Assert.Equal(HttpStatusCode.BadRequest, (await Lab.AskAsync($$"""{"reason":"{{reason}}"}""", "/stop")).Status);
        }
    }
}
