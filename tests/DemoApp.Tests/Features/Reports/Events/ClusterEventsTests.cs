using System.Collections.Immutable;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Events;

public sealed class ClusterEventsTests
{
    [Theory]
    [InlineData(nameof(EventKind.Rec), "Running", "RecoveryReset", "Redis cluster RecoveryReset")]
    [InlineData(nameof(EventKind.Rec), "Running", "none", "Redis cluster deleted")]
    [InlineData(nameof(EventKind.Recovery), "false", "true", "spec.clusterRecovery set to true")]
    [InlineData(nameof(EventKind.Pods), "a-0 2/2 Running\na-1 2/2 Running", "a-0 0/2 Pending", "a-1 deleted; a-0 0/2 Pending")]
    [InlineData(nameof(EventKind.Endpoints), "10.0.0.1:6379", "none", "endpoints <none>")]
    [InlineData(nameof(EventKind.Route), "testdb", "group", "shop routed via group")]
    [InlineData(nameof(EventKind.Reach), "yes", "no", "API server unreachable")]
    [InlineData(nameof(EventKind.Reach), "no", "yes", "API server reachable")]
    public void Change_IsToldInWords(string kind, string before, string after, string words)
    {
        var told = Assert.Single(Between((Enum.Parse<EventKind>(kind), before), (Enum.Parse<EventKind>(kind), after)));
        Assert.Equal((words, after), (told.Text, told.Value));
    }

    [Fact]
    public void Database_ThatFallsSilent_HasItsShape() =>
        Assert.Equal(ClusterState.Silent, Assert.Single(Between((EventKind.Database, "Serving"), (EventKind.Database, "Silent"))).State);

    [Fact]
    public void Cluster_Unchanged_IsNoEvent() => Assert.Empty(Between((EventKind.Rec, "Running"), (EventKind.Rec, "Running")));

    [Fact]
    public void Log_Beyond4000Events_ForgetsTheOldest()
    {
        var log = new EventLog();
        for (var i = 0; i < 4005; i++)
        {
            log.Add(new(0, default, EventKind.Rec, "a", "rec Running"));
        }
        Assert.Equal(4000, log.After(0).Length);
        Assert.Equal(6, log.After(0)[0].Sequence);
        Assert.Equal(4005, log.Sequence);
    }

    private static IEnumerable<TimelineEvent> Between((EventKind, string) before, (EventKind, string) after) =>
        ClusterEvents.Between("a", Values(before), Values(after), default);

    private static ImmutableSortedDictionary<EventKind, string> Values((EventKind Kind, string Value) one) =>
        ImmutableSortedDictionary<EventKind, string>.Empty.Add(one.Kind, one.Value);
}
