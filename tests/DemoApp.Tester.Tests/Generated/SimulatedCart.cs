namespace DemoApp.Tester.Tests.Generated;

/// <summary>What one key with a list of items really holds, and which items it has lost.</summary>
/// <param name="limit">How many items it keeps, if it drops the oldest for a new one.</param>
/// <param name="lifetime">How long after a write it expires, if ever.</param>
internal sealed class SimulatedCart(int? limit, TimeSpan? lifetime)
{
    private readonly List<ServiceCall> owed = [];
    private ServiceCall[] items = [];
    private TimeSpan? expiresAt;

    public IEnumerable<ServiceCall> Lost => owed.Except(items);

    public ServiceCall[] Read(TimeSpan now)
    {
        if (expiresAt <= now)
        {
            owed.RemoveAll(items.Contains);
            items = [];
        }
        return items;
    }

    /// <param name="known">The items that the service takes the cart to hold.</param>
    /// <returns>The items that it holds now.</returns>
    public ServiceCall[] Write(ServiceCall[] known, ServiceCall item, TimeSpan now)
    {
        ServiceCall[] all = [.. known, item];
        items = [.. all.TakeLast(limit ?? all.Length)];
        owed.Add(item);
        owed.RemoveAll(all.Except(items).Contains);
        expiresAt = now + lifetime;
        return items;
    }
}
