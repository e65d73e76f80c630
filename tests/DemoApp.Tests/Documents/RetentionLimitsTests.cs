using System.Net;
using DemoApp.Auth;
using DemoApp.Features.Operations.Model;
using DemoApp.Tests.Features.Operations;
using DemoApp.Tests.Features.Reports.Runs;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Checks how long docs/limits.md says that things last or are kept. The figures are the page's, not the code's.</summary>
public sealed class RetentionLimitsTests
{
    private readonly FakeTimeProvider clock = new();

    [Theory]
    [InlineData(-1, true)]
    [InlineData(0, false)]
    public void SignIn_InConstantUse_Lasts24Hours(int seconds, bool holds)
    {
        var sessions = new PresenterSessions(new(), clock);
        var user = sessions.Begin("test");

        clock.Advance(TimeSpan.FromHours(24, seconds: seconds));

        Assert.Equal(holds, sessions.Holds(user));
    }

    [Fact]
    public void WrongPasscodes_Ten_BlockTheirAddressForTheRestOfAMinute()
    {
        var limit = new GuessLimit(clock);
        for (var guess = 0; guess < 10; guess++)
        {
            Assert.Null(limit.Take(IPAddress.Loopback, right: false));
            clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(TimeSpan.FromSeconds(50), limit.MustWait(IPAddress.Loopback));
    }

    [Fact]
    public void Operations_Beyond100InMemory_ReplaceTheOldest()
    {
        var log = new OperationLog();
        var ended = Worlds.BreakOf(["a"]) with { Status = OperationStatus.Succeeded };

        for (var n = 1; n <= 101; n++)
        {
            log.Learn(ended with { Id = $"{n}", StartedAt = ended.StartedAt.AddSeconds(n) });
        }

        Assert.Equal((100, "101", "2"), (log.Current.Length, log.Current[0].Id, log.Current[^1].Id));
    }

    [Fact]
    public void Outage_IsRecordedForTwoHours() => Assert.Contains(
        "\n7210 over at 7210: ",
        RunPlay.Play("0 see a b\n2 see a b\n10 see a!silent b\n7209 see a!silent b\n7210 see a!silent b"), StringComparison.Ordinal);
}
