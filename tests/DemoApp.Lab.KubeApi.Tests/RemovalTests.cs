using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi;

/// <summary>What the lab puts into a cluster beside its namespace is named where docs/lab-cluster.md says how to remove it.</summary>
public sealed class RemovalTests
{
    [Fact]
    public void Page_OnTheLabInOtherClusters_NamesAllThatTheLabLeavesThere()
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs", "lab-cluster.md"));
        var removal = page[page.IndexOf("**To remove the lab**", StringComparison.Ordinal)..page.IndexOf("### Who does what there", StringComparison.Ordinal)];

        var left = from file in Directory.GetFiles(Path.Combine(Checkout.Root, "src", "DemoApp.Lab", "Hosting", "Manifests"), "*.yaml")
                   let manifest = Body.FromYaml(File.ReadAllText(file))
                   where manifest?["kind"].AsText() is "CustomResourceDefinition" or "ClusterRole" or "ClusterRoleBinding"
                   // The group of Calico's definition depends on the cluster.
                   select manifest!["metadata"]!["name"].AsText()!.Split('$')[0];

        Assert.NotEmpty(left);
        Assert.All(left, name => Assert.Contains(name, removal, StringComparison.Ordinal));
    }
}
