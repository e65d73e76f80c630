using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Edge;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Composition;

/// <summary>One changed setting takes effect, although a default elsewhere would stand in its way.</summary>
public sealed class DerivedSettingsTests
{
    [Fact]
    [CiTier]
    public async Task Program_WithLongerTimes_AdaptsItsOtherLimits()
    {
        await using var program = new RunningApplication("--Testdb:Deadline=20s", "--Lab:Pace=3");
        await program.InitializeAsync();
        using var client = program.Client();

        Assert.Contains("data-deadline=\"20000\"", await client.GetStringAsync("/", TestContext.Current.CancellationToken));
        Assert.Equal(TimeSpan.FromMinutes(30), program.Services.GetRequiredService<OperationOptions>().Deadline);
    }

    [Theory]
    [InlineData(10, 12_000)]
    [InlineData(50_000, 50_000)]
    public void Burst_IsAtLeastOneSecondOfRequests(int rate, int burst) =>
        Assert.Equal(burst, new RateLimitOptions { RequestsPerSecond = rate }.Burst);
}
