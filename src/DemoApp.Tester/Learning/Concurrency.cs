using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>Counts the subscribers or readers that are there at once. Exchanges come in the order in which they were sent.</summary>
internal static class Concurrency
{
    public static int FindPeak(IEnumerable<Exchange> exchanges) => Sweep(exchanges).Select(open => open.Count).DefaultIfEmpty().Max();

    /// <summary>Returns each exchange that made the number complete, with the one at whose end it no longer was.</summary>
    public static IEnumerable<(Exchange Latest, Exchange FirstToEnd)> FindComplete(IEnumerable<Exchange> exchanges, int needed) =>
        Sweep(exchanges).Where(open => open.Count >= needed)
            .Select(open => (open[^1], open.OrderByDescending(exchange => exchange.EndedAt ?? TimeSpan.MaxValue).ElementAt(needed - 1)));

    /// <summary>Joins each connection's exchanges into one, so that connections which take turns are there at once.</summary>
    public static IEnumerable<Exchange> JoinByConnection(IEnumerable<Exchange> exchanges) => exchanges
        .GroupBy(exchange => exchange.Connection)
        .Select(ofConnection => ofConnection.First() with { EndedAt = ofConnection.Last().EndedAt });

    /// <summary>Returns for each exchange those that are under way when it is sent, with itself last.</summary>
    private static IEnumerable<List<Exchange>> Sweep(IEnumerable<Exchange> exchanges)
    {
        List<Exchange> open = [];
        foreach (var latest in exchanges)
        {
            open = [.. open.Where(exchange => exchange.IsOpen || exchange.EndedAt > latest.SentAt), latest];
            yield return open;
        }
    }
}
