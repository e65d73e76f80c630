namespace DemoApp.Features.Reports.Requests;

/// <summary>The answers of a site turned: the first that failed after good ones, or the first good one after failures.</summary>
/// <param name="Way">The service the request went through.</param>
internal sealed record AnswerTurn(string Site, DateTimeOffset At, int Status, string Way)
{
    public bool Failed => Status >= 500;
}

/// <summary>
/// Notices turns. Where every other request fails they would follow each other without end: the same turn is told a few times in a while
/// and then no more.
/// </summary>
internal sealed class TurnSight
{
    public const int Most = 4;
    private static readonly TimeSpan While = TimeSpan.FromSeconds(10);
    private readonly Dictionary<(int, string), Queue<DateTimeOffset>> told = [];
    private (int Status, string Way) last = (StatusCodes.Status200OK, "");

    /// <summary>Continues after the responses from before a restart, so that the first success after their errors is a turn.</summary>
    public void Resume(bool wasFailing) => last = (wasFailing ? StatusCodes.Status500InternalServerError : StatusCodes.Status200OK, "");

    public AnswerTurn? See(string site, int status, string way, TimeProvider time)
    {
        var now = (Status: status >= 500 ? status : StatusCodes.Status200OK, way);
        if (now == last || status is >= 400 and < 500)
        {
            return null;
        }
        var isGoodAsBefore = now.Status < 500 && last.Status < 500;
        last = now;
        var at = time.GetUtcNow();
        return isGoodAsBefore || IsTooMuch(now, at) ? null : new(site, at, now.Status, way);
    }

    private bool IsTooMuch((int, string) turn, DateTimeOffset at)
    {
        if (!told.TryGetValue(turn, out var times))
        {
            told[turn] = times = new(Most);
        }
        while (times.TryPeek(out var first) && at - first >= While)
        {
            times.Dequeue();
        }
        if (times.Count == Most)
        {
            return true;
        }
        times.Enqueue(at);
        return false;
    }
}
