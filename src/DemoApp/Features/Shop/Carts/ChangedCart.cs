using StackExchange.Redis;

namespace DemoApp.Features.Shop.Carts;

/// <summary>A cart as a database had it right after a request's changes.</summary>
/// <param name="Added">The fields that the request has stored.</param>
internal sealed record ChangedCart(CartLog Log, HashEntry[] Added)
{
    /// <summary>An earlier copy of a resent request is left out too, because no page has shown its effect.</summary>
    public VersionStep Versions => new(Log.Without([.. Added.Select(added => CartEntry.Read(added)!.Id)]).Version, Log.Version);
}

/// <summary>Lets the outbox move a waiting order past the attendee's own change, and past no other.</summary>
/// <param name="From">The <see cref="CartLog.Version"/> without the change.</param>
/// <param name="To">The version with it.</param>
internal sealed record VersionStep(string From, string To);
