using System.Text.Json;
using DemoApp.Kubernetes.Resources;

namespace DemoApp.Tests.Kubernetes;

internal static class Tables
{
    /// <summary>Returns the table that a list of these JSON objects gives.</summary>
    public static ResourceTable<T> Create<T>(params string[] objects) =>
        ResourceTable<T>.From(new(null, [], [.. objects.Select(json => new TableResponse.Row([], JsonElement.Parse(json)))]));
}
