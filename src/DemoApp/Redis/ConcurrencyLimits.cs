namespace DemoApp.Redis;

/// <summary>How many calls one site may have in progress. The shop sets them from <c>Shop:Queue</c> and <c>Shop:Orders</c>.</summary>
internal sealed record ConcurrencyLimits(int Requests, int Orders)
{
    public static ConcurrencyLimits None { get; } = new(int.MaxValue, int.MaxValue);
}
