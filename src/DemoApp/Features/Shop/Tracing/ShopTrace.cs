using System.Diagnostics;
using DemoApp.Features.Shop.Batches;

namespace DemoApp.Features.Shop.Tracing;

/// <summary>
/// A batch is one call for many requests, so its activity is the child of the first of them and linked by the others; what testdb tells
/// of the call is written on each. Costs nothing while nobody listens.
/// </summary>
internal static class ShopTrace
{
    public const string Name = "DemoApp.Shop";
    private static readonly ActivitySource Source = new(Name);

    /// <summary>The activity of the request that is served now; null while nobody traces.</summary>
    public static Activity? Caller => Source.HasListeners() && Activity.Current is { IsAllDataRequested: true } caller ? caller : null;

    public static void Begin(string site, string route) => Caller?.SetTag("demoapp.site", site).SetTag("demoapp.route", route);

    public static void End(string outcome) => Caller?.SetTag("demoapp.outcome", outcome);

    public static Activity? Batch(ShopRequest[] members)
    {
        if (!Source.HasListeners() || Array.Find(members, static member => member.Caller is not null)?.Caller is not { } first)
        {
            return null;
        }
        var batch = Source.StartActivity("testdb batch", ActivityKind.Internal, first.Context);
        batch?.SetTag("demoapp.batch.size", members.Length);
        foreach (var member in members)
        {
            member.Batch = batch;
            if (batch is not null && member.Caller is { } caller && caller != first)
            {
                caller.AddLink(new(batch.Context));
            }
        }
        return batch;
    }

    /// <summary>To be told before the members are answered: an answered request may be over at once.</summary>
    public static void Tell(Activity? batch, ShopRequest[] members)
    {
        if (batch is not null)
        {
            Array.ForEach(members, member => Tell(batch, member));
        }
    }

    /// <summary>As far as it is known by now.</summary>
    public static void Tell(Activity? batch, ShopRequest member)
    {
        if (batch is not null && member.Caller is { } caller && !member.Task.IsCompleted)
        {
            foreach (var (key, value) in batch.TagObjects)
            {
                caller.SetTag(key, value);
            }
        }
    }
}
