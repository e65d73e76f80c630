using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Redis;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Room.Questions;

public sealed class PodResultTests
{
    private const string Misses = ", which the probe misses";

    private static readonly Prediction Decided = new("pods", PredictionState.Decided, default) { Observed = Question.TimesOut };

    [Theory]
    [InlineData("Silent", "Serving", false, $"TCP connect is accepted; PING gets no reply{Misses}", "connect worked, but a PING got no")]
    [InlineData("Silent", null, false, $"PING gets no reply{Misses}", "ready. A PING got no reply")]
    [InlineData("Silent", "Silent", false, $"TCP connect gets no answer{Misses}", "ready. A TCP connect got no answer")]
    [InlineData("Silent", "Serving", true, $"TCP connect is accepted; PING fails{Misses}", "but a PING failed")]
    [InlineData("Refused", "Refused", false, $"TCP connect is refused{Misses}", "ready. A TCP connect was refused")]
    [InlineData("Refused", null, false, "", "ready. The database had not recovered")]
    [InlineData("Serving", "Serving", false, "TCP connect is accepted; PING gets a reply", "replied to a PING")]
    public void Result_HasOnlyWhatTheProbeHasObserved(string status, string? connect, bool isErrorReply, string lines, string reason)
    {
        var health = new TestdbHealth("a", Enum.Parse<TestdbStatus>(status), default, null, null, default)
        {
            Connect = connect is null ? null : Enum.Parse<TestdbStatus>(connect),
            Talks = isErrorReply,
        };
        var checks = DatabaseChecks.From(readyPods: 3, health);

        var explanation = PodResult.Explain(Decided with { Checks = checks })!;

        Assert.Equal(new("Readiness probe", TestdbStatus.Serving, "passes on 3 of 3 pods"), explanation.Checks[0]);
        Assert.Equal(lines, string.Join("; ", explanation.Checks.Skip(1).Select(check => $"{check.Name} {check.Text}")));
        Assert.Contains(reason, PodResult.Describe(Question.TimesOut, checks), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "Serving")]
    [InlineData(true, "")]
    public void Connect_ToASilentDatabase_IsObserved_UnlessAPortForwardAcceptsIt(bool usesPortForward, string connect)
    {
        var site = new SiteConfig("a", "a:6379", null, null) { Settings = new("a") { PortForward = usesPortForward } };
        var monitor = new TestdbMonitor(new() { Sites = [site] }, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);

        monitor.Observe(new("a", TestdbRoute.Own, site.Testdb), new(TestdbStatus.Silent, null, null) { Connect = TestdbStatus.Serving });

        var checks = DatabaseChecks.From(readyPods: 3, monitor["a"]);
        Assert.Equal((connect, TestdbStatus.Silent), ($"{checks.Connect}", checks.Ping));
    }

    [Fact]
    public void Prediction_OfAReleaseWithoutChecks_HasNoExplanation() => Assert.Null(PodResult.Explain(Decided));
}
