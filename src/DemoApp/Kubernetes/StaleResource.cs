namespace DemoApp.Kubernetes;

/// <summary>A resource whose watch fails although the API server answers. Its objects are shown as they were last seen.</summary>
/// <param name="Resource">The plural name, such as pods.</param>
/// <param name="SyncedAt">When the objects were last known to be current; null if they have never been listed.</param>
/// <param name="Error">Why the watch fails.</param>
internal sealed record StaleResource(string Resource, DateTimeOffset? SyncedAt, string Error)
{
    public static string Describe(IEnumerable<StaleResource> stale) => string.Join(
        "; ",
        stale.GroupBy(item => item.Error, item => item.Resource)
            .Select(byError => $"cannot read {string.Join(", ", byError)}: {byError.Key}"));
}
