using System.Net;
using DemoApp.Auth;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class GuessLimitTests
{
    private readonly FakeTimeProvider clock = new();

    [Fact]
    public void Guesses_ThatComeAtOnce_AreNoMoreThanOneAfterTheOther()
    {
        var limit = new GuessLimit(clock);
        var taken = 0;
        Parallel.For(0, 1_000, _ =>
        {
            if (limit.Take(IPAddress.Parse("203.0.113.7"), right: false) is null)
            {
                Interlocked.Increment(ref taken);
            }
        });
        Assert.Equal(10, taken);
    }

    [Fact]
    public void ClusterToken_ThatProvesValid_CostsNoGuess_AndEarnsNone()
    {
        var limit = new GuessLimit(clock);
        Waste(limit, IPAddress.Loopback);

        limit.Forgive(IPAddress.Loopback);

        Assert.Null(limit.Take(IPAddress.Loopback, right: false));
        Assert.NotNull(limit.MustWait(IPAddress.Loopback));
    }

    [Fact]
    public void RightPasscode_WhileItMustWait_IsNotTold()
    {
        var limit = new GuessLimit(clock);
        var address = IPAddress.Parse("203.0.113.7");
        Waste(limit, address);
        Assert.NotNull(limit.Take(address, right: true));
        Assert.Null(limit.Take(IPAddress.Parse("203.0.113.8"), right: true));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(limit.Take(address, right: true));
    }

    [Fact]
    public void Guesses_FromOneNetworkOfIPv6_AreOneClients()
    {
        var limit = new GuessLimit(clock);
        for (var n = 0; n < 10; n++)
        {
            limit.Take(IPAddress.Parse($"2001:db8:1:2::{n + 1:x}"), right: false);
        }
        Assert.NotNull(limit.MustWait(IPAddress.Parse("2001:db8:1:2:ffff::1")));
        Assert.Null(limit.MustWait(IPAddress.Parse("2001:db8:1:3::1")));
        Waste(limit, IPAddress.Parse("::ffff:203.0.113.7"));
        Assert.NotNull(limit.MustWait(IPAddress.Parse("203.0.113.7")));
    }

    [Fact]
    public void Guesses_FromAFloodOfAddresses_FindNoMoreRoom()
    {
        var limit = new GuessLimit(clock);
        var taken = 0;
        for (uint n = 0; n < 40_000; n++)
        {
            taken += limit.Take(new IPAddress(0x0A000000 + n), right: false) is null ? 1 : 0;
        }
        Assert.InRange(taken, 10_000, 10_010);
        clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Null(limit.MustWait(IPAddress.Parse("198.51.100.1")));
    }

    private static void Waste(GuessLimit limit, IPAddress address)
    {
        for (var n = 0; n < 10; n++)
        {
            Assert.Null(limit.Take(address, right: false));
        }
    }
}
