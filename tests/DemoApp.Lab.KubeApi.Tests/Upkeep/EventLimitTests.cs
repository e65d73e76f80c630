using DemoApp.Lab.KubeApi.Upkeep;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Upkeep;

[CiTier]
public sealed class EventLimitTests
{
    [Fact]
    public async Task Events_BeyondTheLimit_ReplaceTheOldest()
    {
        var ct = TestContext.Current.CancellationToken;
        await using var api = await RunningApi.StartAsync();
        using var client = api.Client();
        // The names sort in the opposite order of their age.
        var names = Enumerable.Range(0, EventLimit.MaxEvents + 3).Select(n => $"e{999 - n}").ToList();

        foreach (var name in names)
        {
            var created = new Corev1Event
            {
                Metadata = new() { Name = name },
                InvolvedObject = new() { Kind = "Pod", Name = "a", NamespaceProperty = "default" },
            };
            await client.CoreV1.CreateNamespacedEventAsync(created, "default", cancellationToken: ct);
        }

        await api.ComesToSayAsync("get events -n default -o name", text => !text.Contains(names[2], StringComparison.Ordinal));
        var left = await client.CoreV1.ListNamespacedEventAsync("default", cancellationToken: ct);
        Assert.Equal(names.Skip(3).Order(), left.Items.Select(one => one.Name()));
    }
}
