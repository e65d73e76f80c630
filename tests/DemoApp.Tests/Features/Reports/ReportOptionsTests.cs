using DemoApp.Features.Reports;
using DemoApp.Platform.Targets;
using DemoApp.Tests.Platform.Settings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Features.Reports;

public sealed class ReportOptionsTests
{
    [Theory]
    [InlineData("lab", null, null, "/root/.lab/reports")]
    [InlineData("lab", null, "/data", "/data/reports")]
    [InlineData("real", null, null, "/root/reports")]
    [InlineData("real", "kept", null, "/root/kept")]
    public void Directory_IsWhereItIsExpected(string mode, string? directory, string? lab, string expected) =>
        Assert.Equal(Path.GetFullPath(expected), Read(mode, ("Report:Directory", directory), ("Lab:DataDirectory", lab)).Directory);

    [Fact]
    public void Mistakes_AreToldAllAtOnce()
    {
        var told = Assert.Throws<OptionsValidationException>(() => Read("lab", ("Report:Keep", "tape"), ("Report:Most", "0")));
        Assert.Equal(2, told.Failures.Count());
    }

    [Fact]
    public void Keep_IsReadInAnyCase() => Assert.Equal(KeepReports.ConfigMap, Read("real", ("Report:Keep", "configmap")).Keep);

    private static ReportOptions Read(string mode, params (string Key, string? Value)[] settings) =>
        TestOptions.Create<ReportOptions>(
            (services, configuration) => services.AddSingleton(new Target(mode == "lab" ? TargetKind.Lab : TargetKind.Clusters, []))
                .AddTimeline(configuration, Path.GetFullPath("/root")),
            settings);
}
