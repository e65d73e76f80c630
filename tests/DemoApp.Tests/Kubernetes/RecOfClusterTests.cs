using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

/// <summary>What a rec says of itself, out of the API server's table.</summary>
public sealed class RecOfClusterTests
{
    private static readonly ClusterConfig Config = new("a", null, null, "redis", "a", "testdb");

    [Fact]
    public void Rec_WithoutVolumesAndLicence_SaysSo()
    {
        var rec = Rec("""{"nodes":5,"persistentSpec":{"enabled":false}}""", """{"state":"Running","licenseStatus":{"licenseState":"Expired"}}""");
        Assert.Equal((5, false, "Expired", true), (rec.Nodes, rec.IsPersistent, rec.License, rec.IsUp));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"persistentSpec":{}}""")]
    [InlineData("""{"persistentSpec":{"enabled":true}}""")]
    public void Rec_ThatSaysNothingElse_HasVolumes(string spec) => Assert.True(Rec(spec, "{}").IsPersistent);

    private static RecSnapshot Rec(string spec, string status)
    {
        var table = Tables.Create<RecResource>($$"""{"metadata":{"name":"a"},"spec":{{spec}},"status":{{status}} }""");
        return SnapshotBuilder.Build(ClusterSnapshot.Unseen(Config), Config, new() { Tables = new() { Recs = table } }).Rec!;
    }
}
