using DemoApp.Features.Operations.Model;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Questions;

/// <summary>Words the first question's result from its checks, as sentences and as the lines of a slide. It is pure.</summary>
internal static class PodResult
{
    /// <param name="observed">The id of the answer that happened.</param>
    public static string Describe(string observed, DatabaseChecks checks) => $"{CreateHeadline(observed, checks)} {GiveReason(checks)}";

    /// <summary>Gives the same reason within the three lines that the guide has for it.</summary>
    /// <returns>Null unless the checks have found that a PING gets no reply.</returns>
    public static string? DescribeBriefly(Prediction prediction) => prediction.Checks switch
    {
        { Ping: TestdbStatus.Silent, Connect: TestdbStatus.Serving } =>
            "The shop timed out: the readiness probe and a TCP connect passed, but a PING got no reply.",
        { Ping: TestdbStatus.Silent } => "The shop timed out: the readiness probe passed, but a PING got no reply.",
        _ => null,
    };

    /// <returns>Null unless the prediction has kept its checks.</returns>
    public static ResultExplanation? Explain(Prediction prediction) => prediction is { Observed: { } observed, Checks: { } checks }
        ? new(CreateHeadline(observed, checks), [.. ListLines(checks)])
        : null;

    private static string CreateHeadline(string observed, DatabaseChecks checks)
    {
        var ready = checks.ReadyPods == 1 ? "the pod was ready" : $"all {checks.ReadyPods} pods were ready";
        return observed switch
        {
            Question.Works => $"The shop worked once {ready}.",
            Question.Refused => $"The shop was refused, although {ready}.",
            _ => $"The shop timed out, although {ready}.",
        };
    }

    private static string GiveReason(DatabaseChecks checks)
    {
        var failure = (checks.Connect, checks.Ping) switch
        {
            (TestdbStatus.Refused, _) => "A TCP connect was refused",
            (TestdbStatus.Silent, _) => "A TCP connect got no answer",
            (TestdbStatus.Serving, TestdbStatus.Silent) => "A TCP connect worked, but a PING got no reply",
            (TestdbStatus.Serving, TestdbStatus.Refused) => "A TCP connect worked, but a PING failed",
            (_, TestdbStatus.Silent) => "A PING got no reply",
            (_, TestdbStatus.Refused) => "A PING failed",
            (_, TestdbStatus.Serving) => null,
            _ => "The database had not recovered",
        };
        return failure is null ? "The database had recovered too, and replied to a PING." : $"{failure}, which the readiness probe misses.";
    }

    private static IEnumerable<CheckLine> ListLines(DatabaseChecks checks)
    {
        var pods = checks.ReadyPods == 1 ? "the only pod" : $"{checks.ReadyPods} of {checks.ReadyPods} pods";
        yield return new("Readiness probe", TestdbStatus.Serving, $"passes on {pods}");
        if (checks.Connect is { } connect)
        {
            yield return new("TCP connect", connect, connect switch
            {
                TestdbStatus.Serving => "is accepted",
                TestdbStatus.Refused => "is refused, which the probe misses",
                _ => "gets no answer, which the probe misses",
            });
        }
        if (checks.Ping is { } ping)
        {
            yield return new("PING", ping, ping switch
            {
                TestdbStatus.Serving => "gets a reply",
                TestdbStatus.Refused => "fails, which the probe misses",
                _ => "gets no reply, which the probe misses",
            });
        }
    }
}

/// <summary>A result as its slide explains it.</summary>
/// <param name="Headline">What happened.</param>
/// <param name="Checks">What was observed then, from the pods to the database.</param>
internal sealed record ResultExplanation(string Headline, ImmutableArray<CheckLine> Checks);

/// <param name="Name">What was checked, such as "TCP connect".</param>
/// <param name="Status">It is Serving if the check has passed.</param>
/// <param name="Text">Continues the name, such as "is accepted".</param>
internal sealed record CheckLine(string Name, TestdbStatus Status, string Text);
