using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Manifests;

/// <summary>What is committed can be applied as it is, and applied again it changes nothing.</summary>
[StartsEarly]
public sealed partial class ApplyTests(SharedLab shared) : IClassFixture<SharedLab>
{
    private const string Versions =
        """{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {.metadata.generation} {.metadata.labels} {.metadata.annotations} {.spec} {.data} {.rules}{"\n"}{end}""";

    [Fact]
    [FullTier("It applies every overlay several times with kubectl.")]
    public async Task Overlays_AppliedTwice_AreUnchangedTheSecondTime_AlsoFromOneToTheOther()
    {
        var lab = shared.Program;

        foreach (var overlay in KustomizeTests.Overlays.Select(row => row.Data))
        {
            await AppliedTwiceAsync(lab, Rendered.Folder(overlay));
        }
    }

    [Fact]
    public async Task Components_WithoutTheirDefinitions_SayWhatIsMissing_AndWithThemApply()
    {
        var lab = shared.Program;
        using var overlay = new OwnOverlay("base", "components/ingress", "components/gateway", "components/monitoring", "components/autoscaling");

        var refused = await lab.KubectlAsync("apply", "-k", overlay.Folder);
        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("no matches for kind \"HTTPRoute\"", refused.Error, StringComparison.Ordinal);
        Assert.Contains("no matches for kind \"ServiceMonitor\"", refused.Error, StringComparison.Ordinal);

        (await lab.KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "tests", "DemoApp.EndToEnd", "Deployment", "Manifests", "definitions.yaml"))).Succeeded();
        (await lab.KubectlAsync("wait", "--for=condition=Established", "crd", "httproutes.gateway.networking.k8s.io", "servicemonitors.monitoring.coreos.com")).Succeeded();
        await AppliedTwiceAsync(lab, overlay.Folder);
    }

    private static async Task AppliedTwiceAsync(DemoProgram lab, string folder)
    {
        (await lab.KubectlAsync("apply", "-k", folder)).Succeeded();
        var before = (await lab.KubectlAsync("get", "-k", folder, "-o", $"jsonpath={Versions}")).Succeeded().Output;
        var again = (await lab.KubectlAsync("apply", "-k", folder)).Succeeded();
        var after = (await lab.KubectlAsync("get", "-k", folder, "-o", $"jsonpath={Versions}")).Succeeded().Output;

        // kubectl sends the selector of a budget whole each time, and says "configured" although nothing has changed.
        var changed = again.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !line.EndsWith(" unchanged", StringComparison.Ordinal) && !line.StartsWith("poddisruptionbudget", StringComparison.Ordinal));
        Assert.Empty(changed);
        Assert.Equal(OfKubectl(before), OfKubectl(after));
        (await lab.KubectlAsync("apply", "-k", folder, "--server-side", "--force-conflicts", "--dry-run=server")).Succeeded();
        (await lab.KubectlAsync("diff", "-k", folder)).Succeeded();
    }

    /// <summary>Without the revision, which the controller of deployments writes in its own time.</summary>
    private static string OfKubectl(string versions) => Revision().Replace(versions, "");

    [GeneratedRegex("\"deployment.kubernetes.io/revision\":\"[0-9]+\",?")]
    private static partial Regex Revision();
}
