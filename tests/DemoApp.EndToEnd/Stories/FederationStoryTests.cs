using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Act 4 with each product that clusters may have, played by the lab and seen with the real kubectl.</summary>
[Long]
public sealed class FederationStoryTests(FederationStoryTests.CalicoLab calico) : IClassFixture<FederationStoryTests.CalicoLab>
{
    private const string Federate = """{"kind":"federate"}""";

    [Fact]
    public async Task Federate_WithoutAnyProduct_SaysSoAtOnceAndTheGroupServesThePage()
    {
        await using var program = await DemoProgram.StartAsync("0.05", "--Lab:Federation=none");

        var refused = await Until.SeenAsync(
            "the refusal", () => program.AskAsync(Federate, "?validateOnly=true"), plan => !plan.Body["allowed"]!.GetValue<bool>());
        Assert.Contains("Use the route group instead", refused.Body["reasons"]![0]!.GetValue<string>(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await program.AskAsync(Federate)).Status);

        await program.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await program.StatusBecomesAsync("/", 504);
        await program.DoAsync("""{"kind":"route","service":"group"}""");
        await Until.SeenAsync("the page by the other cluster", () => program.StatusAsync("/"), status => status == 200);
        await program.DoAsync("""{"kind":"reset"}""");
    }

    /// <param name="product">As Lab:Federation names it.</param>
    /// <param name="name">As the plan names it.</param>
    /// <param name="made">What a person sees of it with kubectl.</param>
    [Theory]
    [InlineData("mcs", "Multi-Cluster Services", "serviceimport.multicluster.x-k8s.io/testdb")]
    [InlineData("cilium", "Cilium Cluster Mesh", "service/testdb-federated")]
    [InlineData("linkerd", "Linkerd multicluster", "service/testdb-federated")]
    public async Task Federate_WithEachProduct_LeadsThePageToTheOtherClusterAndLeavesNothingBehind(string product, string name, string made)
    {
        await using var program = await DemoProgram.StartAsync(
            "0.05", $"--Lab:DataDirectory={calico.CopyDataDirectory(product)}", $"--Lab:Federation={product}");
        var first = (await program.AskAsync(Federate, "?validateOnly=true")).Body["kubectl"]!.ToJsonString();
        Assert.DoesNotContain("federation=yes", first, StringComparison.Ordinal);

        // What was made for Calico is neither taken for the new product's nor left behind.
        await program.BeginAsync(Requests.Break);
        await Until.SeenAsync("the outage", () => program.StatusAsync("/"), status => status != 200);
        await program.DoAsync("""{"kind":"federate","clusters":["demo-clustera"]}""");
        await program.StatusBecomesAsync("/", 200);
        await program.DoAsync(Requests.Reset);
        foreach (var gone in new[] { made, "service/testdb-federated" }.Distinct())
        {
            await Until.SeenAsync($"{gone} to be gone", () => ObjectsAsync(program, gone), there => there.Length == 0);
        }

        await Until.SeenAsync(
            $"the plan with {name}", async () => (await program.AskAsync(Federate, "?validateOnly=true")).Body["willHappen"]!.ToJsonString(),
            lines => lines.Contains(name, StringComparison.Ordinal));

        // By hand, as the plan shows it, and back by the console: it knows its own.
        await FederateByHandAsync(program);
        await Until.SeenAsync("what the product makes of it", () => ObjectsAsync(program, made), there => there == made + "\n");
        await program.DoAsync("""{"kind":"unfederate"}""");
        await Until.SeenAsync("all of it gone", () => ObjectsAsync(program, made), there => there.Length == 0);
    }

    private static async Task FederateByHandAsync(DemoProgram program)
    {
        foreach (var line in (await program.AskAsync(Federate, "?validateOnly=true")).Body["kubectl"]!.AsArray())
        {
            await ShellAsync(program, line!.GetValue<string>());
        }
    }

    private static Task<string> ObjectsAsync(DemoProgram program, string made) =>
        KubectlAsync(program, "get", made.Split('/')[0], made.Split('/')[1], "--ignore-not-found", "-o", "name");

    /// <summary>A line as a person copies it from the plan into a shell.</summary>
    private static async Task ShellAsync(DemoProgram program, string line) => (await Tool.RunAsync(
        "sh", ["-c", $"cd '{Repository.Root}' && export KUBECONFIG='{program.Kubeconfig}' && {line}"])).Succeeded();

    private static async Task<string> KubectlAsync(DemoProgram program, params string[] arguments) =>
        (await program.KubectlAsync(["--context", "demo-clustera", "-n", "redis", .. arguments])).Succeeded().Output;

    /// <summary>The data of a lab that was federated with Calico. Each test starts another product on a copy.</summary>
    public sealed class CalicoLab : SharedLab
    {
        public override async ValueTask InitializeAsync()
        {
            await base.InitializeAsync();
            // By hand: an operation that ends as its program does may go on after the restart.
            await FederateByHandAsync(Program);
            foreach (var cluster in new[] { "demo-clustera", "demo-clusterb" })
            {
                await Until.SeenAsync(
                    $"Calico's endpoints in {cluster}",
                    async () => (await Program.KubectlAsync("--context", cluster, "-n", "redis", "get", "endpoints/testdb-federated", "-o", "yaml")).Output,
                    yaml => yaml.Contains("demo-clustera-0", StringComparison.Ordinal) && yaml.Contains("demo-clusterb-0", StringComparison.Ordinal));
            }
            await Program.InterruptAsync();
        }

        internal string CopyDataDirectory(string name)
        {
            var copy = Path.Combine(Program.Folder, name);
            foreach (var file in Directory.EnumerateFiles(Program.DataDirectory, "*", SearchOption.AllDirectories))
            {
                var target = Path.Combine(copy, Path.GetRelativePath(Program.DataDirectory, file));
                Directory.CreateDirectory(Path.GetDirectoryName(target)!);
                File.Copy(file, target);
            }
            return copy;
        }
    }
}
