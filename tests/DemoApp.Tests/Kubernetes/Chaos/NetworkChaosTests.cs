using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Resources;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Chaos;

public sealed class NetworkChaosTests
{
    [Theory]
    [InlineData("""{"action":"partition"}""", "rec-0", null, "silent")]
    [InlineData("""{"action":"partition"}""", "demoapp-5d8f-x2", "rec-1", "silent")]
    [InlineData("""{"action":"loss","loss":{"loss":"100"}}""", "rec-0", null, "silent")]
    [InlineData("""{"action":"loss","loss":{"loss":"12.5"}}""", "rec-0", null, "slow")]
    [InlineData("""{"action":"delay"}""", "rec-0", "demoapp-5d8f-x2", "slow")]
    [InlineData("""{"action":"partition","externalTargets":["10.1.0.0/16"]}""", "rec-0", null, "linkCut")]
    [InlineData("""{"action":"dead-connections"}""", "rec-0", null, "dead-connections")]
    [InlineData("""{"action":"delay","externalTargets":["b"]}""", "rec-0", null, null)]
    [InlineData("""{"action":"partition"}""", "rec-0", "rec-1", null)]
    [InlineData("""{"action":"partition"}""", "rec-services-rigger-7c9", null, null)]
    [InlineData("""{"action":7,"externalTargets":"b","delay":[]}""", "rec-0", null, null)]
    public void Object_IsClassified_ByWhatItDoesToTheDatabase(string spec, string selected, string? target, string? kind) =>
        Assert.Equal(kind, FaultTypes.Classify(Read(spec, selected, target))?.Kind);

    [Theory]
    [InlineData("100ms", 100.0)]
    [InlineData("1m1.5s", 61_500.0)]
    [InlineData("500us", 0.5)]
    [InlineData("soon", null)]
    public void Latency_IsReadAsAGoDuration(string latency, double? expected) =>
        Assert.Equal(expected, Read($$$"""{"action":"delay","delay":{"latency":"{{{latency}}}"}}""", "rec-0", null).LatencyMs);

    [Theory]
    [InlineData("Injected", true)]
    [InlineData("Injected/Wait", true)]
    [InlineData("Not Injected", false)]
    [InlineData("Not Injected/Wait", false)]
    public void Object_IsInjected_OnlyIfARecordSaysSo(string phase, bool expected) =>
        Assert.Equal(expected, Read("""{"action":"partition"}""", "rec-0", null, phase).IsInjected);

    [Theory]
    [InlineData("Running", true)]
    [InlineData("Pending", false)]
    public void DemoAppPod_IsAClient_OnlyWhileItRuns(string phase, bool expected)
    {
        var pods = Tables.Create<V1Pod>(
            $$"""{"metadata":{"name":"demoapp","labels":{"app.kubernetes.io/name":"demoapp"} },"status":{"phase":"{{phase}}"} }""");

        Assert.Equal(expected, ChaosSnapshot.From(new("a", null, null, "redis", "rec", "testdb"), new() { Pods = pods }).HasClientPod);
    }

    private static NetworkChaos Read(string spec, string selected, string? target, string phase = "Injected")
    {
        var records = new[] { (Pod: (string?)selected, Key: "."), (Pod: target, Key: ".Target") }.Where(end => end.Pod is not null)
            .Select(end => new { id = $"redis/{end.Pod}", selectorKey = end.Key, phase });
        var metadata = new { name = "fault" };
        var chaos = new { metadata, spec = JsonNode.Parse(spec), status = new { experiment = new { containerRecords = records } } };
        return NetworkChaos.From(ResourceJson.Read<ChaosResource>(JsonSerializer.SerializeToElement(chaos)).Model, "rec");
    }
}
