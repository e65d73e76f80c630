using System.Collections.Immutable;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Events;

public sealed class EventLogTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;
    private readonly EventLog log = new();

    public EventLogTests() =>
        log.SetBaseline(new("a", ImmutableSortedDictionary<EventKind, string>.Empty.Add(EventKind.Database, "Serving")));

    [Fact]
    public void Baseline_AfterAnEventWasEvicted_IncludesIt()
    {
        log.Add(new(0, Start, EventKind.Database, "a", "", "Refused"));
        for (var i = 0; i < EventLog.Kept; i++)
        {
            log.Add(new(0, Start.AddSeconds(10), EventKind.Operation, "a", ""));
        }

        Assert.Equal("Refused", log.GetBaseline()["a"].Values[EventKind.Database]);
    }
}
